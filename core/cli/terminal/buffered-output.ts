import type { Output } from "./output.ts";

/** Above this limit, unverified output is printed, so that memory stays constant. */
const bufferedCharsMax = 32 * 1024 * 1024;

type BufferedOutput = {
  readonly write: (text: string) => Promise<void> | undefined;
  /** Drops the buffered output. Returns false if a part was already printed and must be declared invalid. */
  readonly drop: () => boolean;
  /** Prints the buffered output and everything that follows. */
  readonly release: () => Promise<void>;
};

/**
 * Holds back data from an archive until the last byte is verified, because data before a fault can be wrong. Only a
 * very long output starts earlier.
 */
export function createBufferedOutput(out: Output, charsMax = bufferedCharsMax): BufferedOutput {
  let bufferedTexts: string[] = [];
  let chars = 0;
  let isReleased = false;
  const release = async (): Promise<void> => {
    isReleased = true;
    const texts = bufferedTexts;
    bufferedTexts = [];
    for (const text of texts) await out.write(text);
  };
  return {
    write: (text) => {
      if (isReleased) return out.write(text);
      bufferedTexts.push(text);
      chars += text.length;
      return chars < charsMax ? undefined : release();
    },
    drop: () => {
      bufferedTexts = [];
      chars = 0;
      return !isReleased;
    },
    release,
  };
}
