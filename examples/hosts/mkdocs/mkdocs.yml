site_name: Streaming with Kafka
nav: [index.md, transactions.md, groups.md]
theme:
  name: material
  font: false
  palette:
    - scheme: default
      toggle: { icon: material/weather-night, name: Switch to dark mode }
    - scheme: slate
      toggle: { icon: material/weather-sunny, name: Switch to light mode }
extra_javascript:
  - path: logarium/logarium.js
    type: module
markdown_extensions:
  - pymdownx.superfences:
      custom_fences:
        - { name: logarium, class: logarium }
