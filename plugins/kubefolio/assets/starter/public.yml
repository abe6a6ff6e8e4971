# What the public site may show. `kubefolio review` adds your names, and the protections that you pick.
audit: hide                     # failed checks, missing backups and policies, advice
