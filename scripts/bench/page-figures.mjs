import { findProgram } from "../../testing/programs/find-program.mjs";
import { median } from "./statistics.mjs";

/** How long a page must send no request after its load event. */
const quietMs = 5_000;

/** Measures the first load of a page: when it was readable, its requests, and the amount of data. */
async function load(browser, { url, cookie }, address) {
  const context = await browser.newContext({ extraHTTPHeaders: { cookie } });
  const page = await context.newPage();
  const asked = [];
  page.on("request", (request) => asked.push(new URL(request.url()).pathname));
  await page.goto(`${url}${address}`, { waitUntil: "load" });
  await page.waitForTimeout(quietMs);
  const [paint] = await page.evaluate(() =>
    performance.getEntriesByName("first-contentful-paint").map(({ startTime }) => startTime),
  );
  await context.close();
  return {
    readMs: paint,
    requests: asked.length,
    // The request for a live check loads nothing that the page lacks.
    data: asked.filter((one) => one.startsWith("/api/") && !one.endsWith("/check")).length,
  };
}

/** Measures how long users with an empty cache wait for a page. */
export async function measurePages({ stage, id, runs }) {
  const { chromium } = await import("@playwright/test");
  const { path } = await findProgram("chromium", { fetch: true });
  const browser = await chromium.launch({ executablePath: path });
  const pages = { overview: "/", snapshots: "/snapshots", "a snapshot": `/snapshots/${id}` };
  const figures = [];
  for (const [name, address] of Object.entries(pages)) {
    const loads = [];
    for (let run = 0; run < runs; run++) loads.push(await load(browser, stage, address));
    const middle = (of) => Math.round(median(loads.map(of)));
    const data = middle((one) => one.data);
    const words = `readable after ${middle(({ readMs }) => readMs)} ms, ${middle(({ requests }) => requests)} requests, ${data} to the API`;
    const title = `page: ${name}`;
    figures.push({
      name: title,
      cells: [title, words, "", "", "0 to the API", data === 0 ? "pass" : "miss"],
      note: "",
    });
  }
  await browser.close();
  return figures;
}
