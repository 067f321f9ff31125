import { describe, expect, it } from "vitest";
import { describeAuditClient } from "./client-text.ts";

const web = (userAgent: string) => describeAuditClient({ door: "action", userAgent });

describe("the texts for a client", () => {
  it("name browser, version and system", () => {
    expect(web("Mozilla/5.0 (X11; Linux x86_64; rv:141.0) Gecko/20100101 Firefox/141.0")).toBe(
      "web, Firefox 141 on Linux",
    );
    expect(
      web(
        "Mozilla/5.0 (Windows NT 10.0; Win64; x64) AppleWebKit/537.36 (KHTML, like Gecko) Chrome/139.0.0.0 Safari/537.36 Edg/139.0.0.0",
      ),
    ).toBe("web, Edge 139 on Windows");
    expect(
      web(
        "Mozilla/5.0 (Macintosh; Intel Mac OS X 10_15_7) AppleWebKit/605.1.15 (KHTML, like Gecko) Version/18.3 Safari/605.1.15",
      ),
    ).toBe("web, Safari 18 on macOS");
    expect(
      web(
        "Mozilla/5.0 (iPhone; CPU iPhone OS 18_0 like Mac OS X) AppleWebKit/605.1.15 (KHTML, like Gecko) Version/18.0 Mobile/15E148 Safari/604.1",
      ),
    ).toBe("web, Safari 18 on iOS");
    expect(
      web(
        "Mozilla/5.0 (Linux; Android 15) AppleWebKit/537.36 (KHTML, like Gecko) Chrome/138.0.0.0 Mobile Safari/537.36",
      ),
    ).toBe("web, Chrome 138 on Android");
  });

  it("label a request to a route as web for a browser, and as API for a program", () => {
    const firefox = "Mozilla/5.0 (X11; Linux x86_64; rv:141.0) Gecko/20100101 Firefox/141.0";
    expect(describeAuditClient({ door: "route", userAgent: firefox })).toBe("web, Firefox 141 on Linux");
    expect(describeAuditClient({ door: "route", userAgent: "curl/8.5.0" })).toBe("API, curl 8.5.0");
  });

  it("contain only the type of access without a user agent, and shorten unknown user agents", () => {
    expect(describeAuditClient({ door: "cli", userAgent: null })).toBe("command line");
    expect(describeAuditClient({ door: "route", userAgent: " " })).toBe("API");
    expect(describeAuditClient({ door: "route", userAgent: "x".repeat(500) })).toBe(`API, ${"x".repeat(60)}`);
  });

  it("show an unknown type of access unchanged", () => {
    expect(describeAuditClient({ door: "gateway", userAgent: null })).toBe("gateway");
  });
});
