/** Passes on the items of a stream, and ends if none arrives in time. A broken connection can stay open for minutes. */
export async function* streamUntilSilent<Item>(
  items: AsyncIterable<Item>,
  silentMs: number,
): AsyncGenerator<Item> {
  const iterator = items[Symbol.asyncIterator]();
  for (;;) {
    let timer: ReturnType<typeof setTimeout> | undefined;
    const silence = new Promise<null>((resolve) => {
      timer = setTimeout(resolve, silentMs, null);
    });
    const next = await Promise.race([iterator.next(), silence]).finally(() => clearTimeout(timer));
    if (next === null || next.done === true) return;
    yield next.value;
  }
}
