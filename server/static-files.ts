import type { IncomingMessage, ServerResponse } from "node:http";
import sirv from "sirv";

const prefix = "/_next/static";
const yearSeconds = 365 * 24 * 3_600;

/**
 * Serves the scripts, styles and fonts of the pages as compressed by the build. Next would compress about two dozen
 * files again for every new browser.
 *
 * @param folder the build's files for browsers; nothing else may be accessible.
 * @returns whether the file exists. If not, the request must be handled elsewhere.
 */
export function createStaticFileHandler(
  folder: string,
): (req: IncomingMessage, res: ServerResponse) => boolean {
  // Names change with the contents, so browsers can cache them forever.
  const serveFile = sirv(folder, { gzip: true, immutable: true, maxAge: yearSeconds });
  return (req, res) => {
    const { url = "/", method } = req;
    if (!url.startsWith(`${prefix}/`) || (method !== "GET" && method !== "HEAD")) return false;
    let fileExists = true;
    req.url = url.slice(prefix.length);
    serveFile(req, res, () => {
      fileExists = false;
    });
    req.url = url;
    return fileExists;
  };
}
