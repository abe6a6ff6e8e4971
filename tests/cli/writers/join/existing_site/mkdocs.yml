# Un sitio inventado, tal como estaba antes de kubefolio.
site_name: El taller de Inés
site_url: https://taller.example.org/
repo_url: https://forja.example.org/ines/taller
edit_uri: edit/main/docs/

theme:
  name: material
  language: es
  custom_dir: overrides
  font: false
  palette:
    scheme: slate   # siempre oscuro
    primary: teal
  features:
    - announce.dismiss
    - content.action.edit
    - content.code.copy
    - content.tabs.link
    - navigation.instant
    - navigation.tabs
    - search.share

extra_css:
  - assets/stylesheets/extra.css

extra:
  social:
    - {icon: material/email, link: "mailto:ines@taller-de-ines.dev"}

plugins:
  - search:
      lang: es
  - blog
  - macros:
      include_yaml: [datos.yml]
  - git-revision-date-localized:
      type: iso_date
      enable_parallel_processing: false
  - minify:
      minify_html: true
      # minify_js: true

# Lo que uso al escribir
markdown_extensions:
  - admonition
  - attr_list
  - pymdownx.details
  - pymdownx.emoji:
      emoji_index: !!python/name:material.extensions.emoji.twemoji
      emoji_generator: !!python/name:material.extensions.emoji.to_svg
  - pymdownx.superfences:
      custom_fences:
        - name: mermaid
          class: mermaid
          format: !!python/name:pymdownx.superfences.fence_code_format
  - pymdownx.tabbed:
      alternate_style: true
  - toc:
      slugify: !!python/object/apply:pymdownx.slugs.slugify
        kwds: {case: lower}

nav:
  - Inicio: index.md
  - Proyectos:
      - projects/homelab.md
  - Guías:
      - guias/red.md
  - Blog:
      - blog/index.md
