"""Write YAML with libyaml, which is several times as fast as `yaml.safe_dump`."""

from functools import partial

import yaml

dump_yaml = partial(yaml.dump, Dumper=yaml.CSafeDumper)
dump_documents = partial(yaml.dump_all, Dumper=yaml.CSafeDumper)
