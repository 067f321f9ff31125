import { toErrorText } from "../../../testing/programs/error-details.ts";

/** What a program of the demo reports to demo-children.ts. */
export type DemoMessage<Result = object> =
  { kind: "doing"; text: string } | { kind: "ready"; result: Result } | { kind: "failed"; text: string };

const send = (message: DemoMessage): Promise<unknown> =>
  new Promise((resolve) => process.send?.(message, undefined, undefined, resolve));

/** Shows the program's current activity in the demo's terminal. */
export const sayDoing = (text: string): void => void send({ kind: "doing", text });

/** Runs `main` as a child of the demo, and reports its result. The process ends with the demo at the latest. */
export async function runForDemo(main: () => Promise<object>): Promise<void> {
  process.on("disconnect", () => process.exit(0));
  try {
    await send({ kind: "ready", result: await main() });
  } catch (error) {
    await send({ kind: "failed", text: toErrorText(error) });
    process.exit(1);
  }
}
