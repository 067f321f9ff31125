// @ts-nocheck
import { ScriptError } from "../script-error.ts";

/** A signed-in client of Snapkeep's JSON API that works like a browser, with a cookie and an origin. */
export class ApiClient {
  #cookies = new Map();

  constructor(baseUrl) {
    this.baseUrl = baseUrl;
  }

  get(path) {
    return this.#call("GET", path);
  }

  post(path, body) {
    return this.#call("POST", path, body);
  }

  async #call(method, path, body) {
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
      const [pair] = cookie.split(";");
      this.#cookies.set(pair.split("=")[0], pair);
    }
    const text = await response.text();
    if (!response.ok)
      throw new ScriptError(`${method} ${path} answered ${response.status}: ${describeProblem(text)}`);
    return text === "" ? null : JSON.parse(text);
  }
}

/** The message of a problem document, or the start of any other response. */
function describeProblem(text) {
  try {
    const problem = JSON.parse(text);
    return problem.detail ?? problem.title ?? text;
  } catch {
    return text.slice(0, 300);
  }
}
