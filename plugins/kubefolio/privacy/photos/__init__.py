"""What a picture's file tells besides the picture: who took it, where, when, and with what.

`metadata.strip_pictures` removes that from a built site. `position.has_position` is for the scan, which also judges
files that no build has changed, such as those in a commit.

Each format has a module that lists the edits to a file. None decodes or changes the pixels, and all keep the
orientation and the colours.
"""
