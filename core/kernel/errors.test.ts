import { describe, expect, it } from "vitest";
import { defer, deferAsync } from "./disposal.ts";
import { AppError, type ErrorCode, errorTable, isAppError, toAppError, toPublicError } from "./errors.ts";

/** The status of every error code. A new code or a changed status must be entered here. */
const statuses: Record<ErrorCode, number> = {
  invalid_input: 400,
  unauthenticated: 401,
  forbidden: 403,
  not_found: 404,
  conflict: 409,
  too_large: 413,
  rate_limited: 429,
  cancelled: 499,
  confirmation_required: 403,
  ticket_invalid: 403,
  range_invalid: 416,
  archive_invalid: 422,
  storage_full: 507,
  storage_failed: 500,
  consul_unreachable: 502,
  consul_tls: 502,
  consul_no_leader: 503,
  consul_denied: 502,
  consul_unknown_datacenter: 502,
  consul_error: 502,
  consul_broken_stream: 502,
  outcome_unknown: 502,
  stopping: 503,
  internal: 500,
};
const codes = Object.keys(statuses) as ErrorCode[];

describe("the table of errors", () => {
  it("has the expected HTTP status for every code", () => {
    const actual = Object.fromEntries(Object.entries(errorTable).map(([code, row]) => [code, row.status]));
    expect(actual).toEqual(statuses);
  });

  it("logs Snapkeep's own failures as errors, and users' errors below warnings", () => {
    for (const code of ["internal", "storage_full", "storage_failed", "outcome_unknown"] as const) {
      expect(errorTable[code].logLevel).toBe("error");
    }
    for (const code of codes.filter((one) => errorTable[one].status < 500)) {
      if (code !== "archive_invalid") expect(["debug", "info"]).toContain(errorTable[code].logLevel);
    }
  });

  it("hides only unexpected errors in the browser", () => {
    expect(codes.filter((code) => !errorTable[code].expected)).toEqual(["internal"]);
  });
});

describe("an AppError", () => {
  it("is sent with its message for users, its field, whether to retry, and the request ID", () => {
    const error = new AppError("conflict", "A cluster named a already exists.", {
      message: "unique constraint Cluster.name",
      field: "name",
      retryable: true,
      cause: new Error("driver"),
    });
    expect(toPublicError(error, "req-1")).toEqual({
      code: "conflict",
      message: "A cluster named a already exists.",
      retryable: true,
      requestId: "req-1",
      field: "name",
    });
    expect(error.message).toBe("unique constraint Cluster.name");
  });

  it("is recognized if it comes from another copy of the module", () => {
    const other = Object.assign(new Error("x"), { [Symbol.for("snapkeep.AppError")]: true });
    expect(isAppError(other)).toBe(true);
    expect(toAppError(other)).toBe(other);
  });

  it.each([new Error("SELECT secret"), "a text", null, undefined, { code: "conflict" }])(
    "can be created from any value without sending its text to the browser",
    (thrown) => {
      expect(isAppError(thrown)).toBe(false);
      const error = toAppError(thrown);
      expect(error.code).toBe("internal");
      expect(error.cause).toBe(thrown);
      expect(toPublicError(error, "req-1").message).toMatch(/^Internal error\. Search Snapkeep's log/);
    },
  );
});

it("users see the error of the work, also if two releases then fail", async () => {
  const workError = new AppError("storage_full", "The disk is full.");
  async function work(): Promise<void> {
    await using _file = deferAsync(() => Promise.reject(new Error("can't close")));
    using _lock = defer(() => {
      throw new Error("can't unlock");
    });
    throw workError;
  }
  expect(await work().catch(toAppError)).toBe(workError);
});
