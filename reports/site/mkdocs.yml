# Settings of `make manual`. harness/tools/manual_site.py adds the pages and the navigation.
site_name: votesim
site_description: A deterministic cluster simulator and test harness for corosync's votequorum
use_directory_urls: false # links then work without a server too
theme:
  name: material
  custom_dir: theme
  font: false # the default loads remote fonts
  features: [navigation.sections, navigation.top]
  palette:
    - media: "(prefers-color-scheme: light)"
      scheme: default
      toggle: {icon: material/weather-night, name: Switch to dark mode}
    - media: "(prefers-color-scheme: dark)"
      scheme: slate
      toggle: {icon: material/weather-sunny, name: Switch to light mode}
plugins:
  - search: {separator: '[\s:=/,()\[\]]+'} # no hyphen, so that an option or an id is one word
extra_css: [site.css]
markdown_extensions:
  - toc: {permalink: true}
  - pymdownx.highlight
  - pymdownx.superfences
