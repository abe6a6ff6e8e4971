- id: kubefolio-check
  name: kubefolio check
  description: Test the claims in your pages, and look for private names
  entry: kubefolio check -q --skip-site
  language: python
  verbose: true # a check that passes may say that the cluster didn't answer
  pass_filenames: false
  files: \.(ya?ml|md|json)$
- id: kubefolio-readme
  name: kubefolio readme
  description: Update the tables in your README
  entry: kubefolio readme
  language: python
  pass_filenames: false
  always_run: true # also for a commit that only deletes files
