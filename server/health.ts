import type { IncomingMessage, ServerResponse } from "node:http";

type HealthSource = {
  version: string;
  /** Each check returns its problems as sentences. */
  readiness: { alive(): Promise<string[]>; ready(): Promise<string[]>; serving(): Promise<string[]> };
};

/**
 * `/healthz`: whether this process works. `/readyz`: whether it can currently do its work. `/readyz?pages`: whether
 * a load balancer should send requests here, which includes a full disk. They need no sign-in, so
 * they contain no names or paths. Plain text, or JSON on request.
 * @param readyText the answer of `/readyz` if nothing is wrong.
 * @returns whether the request was one of these.
 */
export function answerIfHealthRequest(
  { version, readiness }: HealthSource,
  req: IncomingMessage,
  res: ServerResponse,
  readyText = "ok",
): boolean {
  const [path, query] = req.url?.split("?") ?? [];
  if (path !== "/healthz" && path !== "/readyz") return false;
  const ready = new URLSearchParams(query).has("pages") ? readiness.serving : readiness.ready;
  const check = path === "/healthz" ? readiness.alive() : ready();
  const okText = path === "/healthz" ? "ok" : readyText;
  void check.then((faults) => {
    const isJson = req.headers.accept?.includes("application/json") === true;
    const status = faults.length === 0 ? okText : "failing";
    res.writeHead(faults.length === 0 ? 200 : 503, {
      "Content-Type": isJson ? "application/json" : "text/plain",
      "Cache-Control": "no-store",
      "Snapkeep-Version": version,
    });
    const text = faults.length === 0 ? okText : faults.join("\n");
    res.end(isJson ? JSON.stringify({ status, version, faults }) : `${text}\n`);
  });
  return true;
}
