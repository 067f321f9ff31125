import type { ClipboardEvent } from "react";

/**
 * Copies a selection as the value has it. The browser would add Snapkeep's symbols, the texts for screen readers, and
 * the other column of a split diff.
 *
 * Each line is an element with `data-line`, whose value names its column. `data-continues` says that no line end
 * is to be added before it, and `data-copy` has the text that a symbol stands for.
 */
export function copySelectedLines(event: ClipboardEvent<HTMLElement>): void {
  const selection = document.getSelection();
  if (selection === null || selection.isCollapsed) return;
  const range = selection.getRangeAt(0);
  const lines = [...event.currentTarget.querySelectorAll<HTMLElement>("[data-line]")].filter((line) =>
    range.intersectsNode(line),
  );
  const column = (lines.find((line) => line.contains(selection.anchorNode)) ?? lines[0])?.dataset.line;
  if (column === undefined) return;
  const text = lines
    .filter((line) => line.dataset.line === column)
    .map(
      (line, index) =>
        (index === 0 || "continues" in line.dataset ? "" : "\n") + readSelectedText(line, range),
    )
    .join("");
  event.clipboardData.setData("text/plain", text);
  event.preventDefault();
}

function readSelectedText(node: Node, range: Range): string {
  if (!range.intersectsNode(node)) return "";
  if (node instanceof Text) {
    const start = node === range.startContainer ? range.startOffset : 0;
    return node.data.slice(start, node === range.endContainer ? range.endOffset : undefined);
  }
  const selectedText = [...node.childNodes].map((child) => readSelectedText(child, range)).join("");
  const original = node instanceof HTMLElement ? node.dataset.copy : undefined;
  if (original === undefined || selectedText === "") return selectedText;
  // A run of spaces has one symbol for each, and can be selected in part.
  return /^[ \t\u00a0]+$/.test(original)
    ? sliceSelectedPart(original, node, range, selectedText.length)
    : original;
}

function sliceSelectedPart(original: string, symbols: Node, range: Range, length: number): string {
  const start = symbols.firstChild === range.startContainer ? range.startOffset : 0;
  return original.slice(start, start + length);
}
