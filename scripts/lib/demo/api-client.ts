import { ScriptError } from "../script-error.ts";

/** A signed-in client of Snapkeep's JSON API that works like a browser, with a cookie and an origin. */
export class ApiClient {
  #cookies = new Map<string, string>();
  readonly baseUrl: string;

  constructor(baseUrl: string) {
    this.baseUrl = baseUrl;
  }

  get<Output>(path: string): Promise<Output> {
    return this.#call("GET", path);
  }

  post<Output>(path: string, body: object): Promise<Output> {
    return this.#call("POST", path, body);
  }

  async #call<Output>(method: string, path: string, body?: object): Promise<Output> {
    const response = await fetch(`${this.baseUrl}${path}`, {
      method,
      redirect: "manual",
      headers: {
        accept: "application/json",
        origin: this.baseUrl,
        ...(this.#cookies.size === 0 ? {} : { cookie: [...this.#cookies.values()].join("; ") }),
        ...(body === undefined ? {} : { "content-type": "application/json" }),
      },
      body: body === undefined ? undefined : JSON.stringify(body),
      signal: AbortSignal.timeout(60_000),
    });
    for (const cookie of response.headers.getSetCookie()) {
      const [pair = ""] = cookie.split(";");
      this.#cookies.set(pair.replace(/=.*/, ""), pair);
    }
    const text = await response.text();
    if (!response.ok)
      throw new ScriptError(`${method} ${path} answered ${response.status}: ${describeProblem(text)}`);
    return JSON.parse(text || "null");
  }
}

/** The message of a problem document, or the start of any other response. */
function describeProblem(text: string): string {
  try {
    const problem: { detail?: string; title?: string } = JSON.parse(text);
    return problem.detail ?? problem.title ?? text;
  } catch {
    return text.slice(0, 300);
  }
}
