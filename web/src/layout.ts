// The thread in which Graphviz lays a graph out. It is a file of its own, which only a drawing loads.
import { instance } from "@viz-js/viz";

// Graphviz cannot measure the browser's fonts, but those of fixed width are all as wide as Courier.
const font = { fontname: "Courier" };
const graphAttributes = { bgcolor: "transparent", nslimit: 5 }; // which bounds the time for placing nodes
const OPTIONS = { format: "svg_inline", graphAttributes, nodeAttributes: font, edgeAttributes: font };

onmessage = ({ data }: MessageEvent<string>) => {
  instance().then(viz => postMessage(viz.renderString(data.replaceAll('fontname="sans-serif", ', ""), OPTIONS))).catch(reportError);
};
