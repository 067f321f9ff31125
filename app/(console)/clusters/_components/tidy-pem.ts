const block =
  /[ \t"']{0,80}(-----BEGIN ([A-Z ]+)-----)([A-Za-z0-9+/=\s\\]+)(-----END \2-----)(?:\\[rn]|[\s"'])*/g;

/**
 * Gives each block of a PEM its own lines again. Users copy it from YAML, from JSON or from a chat, where it is indented,
 * escaped or on one line. Everything else stays, so that the server can reject it.
 */
export function reformatPastedPem(text: string): string {
  return text
    .replace(block, (_all, begin: string, _label, body: string, end: string) => {
      const lines = body.replace(/\\[rn]|\s/g, "").match(/.{1,64}/g) ?? [];
      return `${[begin, ...lines, end].join("\n")}\n`;
    })
    .replace(/(?<=.)(?=-----BEGIN )/g, "\n");
}
