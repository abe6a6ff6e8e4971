# Only the private site has the pages and files in this folder, whatever you call it. Its menu lists them.
# Git still has them. If the site's repository is public, see "Private pages" in the guide.
private: true
