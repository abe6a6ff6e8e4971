"""What happens if a node or a zone fails, stays off, and isn't replaced.

`fates` decides what becomes of each lost pod, and `losses` what that means for applications, given their
`needs`. `advice` tries the `remedies` on the same model.

The scheduler isn't simulated: a pod only moves if it finds a node in whatever order pods are placed.
"""
