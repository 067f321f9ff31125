import type { DatacenterHealth } from "#core/platform/clusters/contract.ts";
import { describeLeader } from "#core/platform/clusters/names.ts";
import { StateText } from "../status/state-text.tsx";

/** `leader consul-1`, or the reason why there is none. */
export function LeaderText({ one }: { one: DatacenterHealth }) {
  switch (one.state) {
    case "ok":
      return (
        <StateText
          small
          state="ok"
          word={
            <>
              leader{" "}
              <span className="mono from-768" title={one.leader ?? undefined}>
                {describeLeader(one) ?? "known"}
              </span>
            </>
          }
        />
      );
    case "no_leader":
      return <StateText small state="failed" word="No cluster leader" />;
    case "unreachable":
      return <StateText small state="failed" word="Unreachable" />;
    case "unknown":
      return (
        <StateText small state="missing" word={one.problem === null ? "Not checked yet" : "Rate-limited"} />
      );
    default:
      return one.state satisfies never;
  }
}
