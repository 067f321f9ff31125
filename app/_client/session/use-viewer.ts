export { useCan, useViewer } from "./viewer.tsx";
