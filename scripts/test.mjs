// Other programs start this path. A static import would fail on an old Node before it gets its message.
import "./lib/require-node.mjs";

await import("./test.ts");
