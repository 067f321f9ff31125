/**
 * Saves data that the page already has. The address is a blob, because browsers keep the addresses of downloads and it
 * must not contain the data.
 */
export function downloadAsFile(content: string | Uint8Array<ArrayBuffer>, fileName: string): void {
  const type = typeof content === "string" ? "text/plain" : "application/octet-stream";
  const address = URL.createObjectURL(new Blob([content], { type }));
  const link = document.createElement("a");
  link.href = address;
  link.download = fileName;
  link.click();
  setTimeout(() => URL.revokeObjectURL(address), 10_000);
}
