"""Las macros del sitio."""  # mkdocs-macros loads it by its path


def define_env(env):
    env.macro(lambda watts: f"{watts * 24 / 1000} kWh al día", "consumo")
