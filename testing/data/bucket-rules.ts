import type { FaultProxy } from "../faults/fault-proxy.ts";
import type { Fault, FaultScope } from "../faults/fault-types.ts";

/** An error response of S3. */
export const s3Refusal = (status: number, code: string, message = code): Fault => ({
  kind: "answer-at-once",
  status,
  text: `<?xml version="1.0"?><Error><Code>${code}</Code><Message>${message}</Message></Error>`,
  headers: { "content-type": "application/xml" },
});

const hasAny = (headers: Record<string, unknown>, pattern: RegExp): boolean =>
  Object.keys(headers).some((name) => pattern.test(name));

const upload = { method: "PUT", path: /^[^?]*(?:\?(?!retention).*)?$/ };
type Rule = [Fault, FaultScope];

/**
 * Restrictions of real services that the test server doesn't have. `aws-lock`: in an AWS bucket that locks new objects,
 * each upload and each part needs a checksum. `b2`: Backblaze has no x-amz-checksum headers and requires Content-MD5
 * for locked objects.
 */
const rules: Record<"aws-lock" | "b2", readonly Rule[]> = {
  "aws-lock": [
    [
      s3Refusal(
        400,
        "InvalidRequest",
        "Content-MD5 OR x-amz-checksum- HTTP header is required for Put Object requests with Object Lock parameters",
      ),
      { ...upload, headers: (headers) => !hasAny(headers, /^(?:content-md5|x-amz-checksum-.*)$/) },
    ],
  ],
  b2: [
    [
      s3Refusal(400, "InvalidArgument", "Unsupported header received for this API call."),
      { headers: (headers) => hasAny(headers, /^x-amz-(?:sdk-)?checksum-/) },
    ],
    [
      s3Refusal(400, "InvalidRequest", "Content-MD5 HTTP header is required"),
      {
        method: "PUT",
        headers: (headers) => hasAny(headers, /^x-amz-object-lock/) && !hasAny(headers, /^content-md5$/),
      },
    ],
  ],
};

export async function applyRules(proxy: FaultProxy, of: keyof typeof rules): Promise<void> {
  for (const [fault, scope] of rules[of]) await proxy.use(fault, scope);
}
