/** The contents of the file with recovery codes, including their purpose. */
export function formatRecoveryCodesFile(codes: readonly string[], name: string, host: string): string {
  return [
    `Snapkeep recovery codes for ${name} at ${host}`,
    "Each code works once in place of a code from the authenticator app.",
    "",
    ...codes,
    "",
  ].join("\n");
}
