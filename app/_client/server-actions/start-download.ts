/** Opens the link of a ticket as a normal browser download. */
export function startDownload({ url }: { url: string }): void {
  const link = document.createElement("a");
  link.href = url;
  link.download = "";
  link.click();
}
