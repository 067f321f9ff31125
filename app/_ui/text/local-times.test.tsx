import { renderToString } from "react-dom/server";
import { expect, it } from "vitest";
import { LocalTimes, WrittenAtContext } from "./local-times.tsx";
import { appendUtcToPhraseTimes } from "./server-times.ts";
import { TimeProvider } from "./time.tsx";

const nowMs = Date.parse("2026-10-27T23:59:00Z");

it.each(["starts at 14:00 UTC", "starts at 14:00", "14:00 UTC"])("the key %j keeps its name", (name) => {
  const phrase = [
    { text: "At 23:07, Snapkeep noticed the removal of ", isName: false },
    { text: name, isName: true },
  ];
  const html = renderToString(
    <TimeProvider nowMs={nowMs} timeZone="America/New_York">
      <WrittenAtContext value={nowMs}>
        <LocalTimes text={appendUtcToPhraseTimes(phrase)} />
      </WrittenAtContext>
    </TimeProvider>,
  );
  expect(html).toBe(`At 19:07 EDT, Snapkeep noticed the removal of ${name}`);
});
