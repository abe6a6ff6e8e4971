- id: kubefolio-check
  name: kubefolio check
  description: Keep private data out of your commits and pushes
  entry: kubefolio check -q --skip-site
  language: python
  verbose: true # a check that passes may say that the cluster didn't answer
  pass_filenames: false
  always_run: true # a push also sends the files that its last commit no longer has
- id: kubefolio-readme
  name: kubefolio readme
  description: Update the tables in your README
  entry: kubefolio readme
  language: python
  pass_filenames: false
  always_run: true # also for a commit that only deletes files
