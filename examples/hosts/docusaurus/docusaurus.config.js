// A Docusaurus site whose `logarium` fences become figures.
const baseUrl = "/";

export default {
  title: "Streaming with Kafka",
  url: "https://course.example",
  baseUrl,
  scripts: [{ src: `${baseUrl}logarium/logarium.js`, type: "module" }],
  themes: ["@docusaurus/theme-classic"],
  plugins: [["@docusaurus/plugin-content-docs", { routeBasePath: "/" }]],
};
