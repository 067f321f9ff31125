import { describe, expect, it } from "vitest";
import {
  createEmptyClusterDraft,
  draftToClusterInput,
  toClusterDraft,
  toSavedClusterTestInput,
} from "./cluster-draft.ts";

const saved = {
  id: "c-1",
  name: "prod-us",
  source: "console" as const,
  addresses: ["https://a:8501", "https://b:8501"],
  hasToken: true,
  hasHttpAuth: true,
  hasClientKey: false,
  caPem: "PEM",
  caValidUntil: null,
  clientCertPem: "",
  tlsServerName: "",
  tlsVerify: true,
  objectiveMinutes: 60,
  restoreApproval: "second-person" as const,
  removalPercent: 50,
  watchedFolders: [],
  objectiveFollows: false,
  liveCheck: true,
  createdAt: "2026-07-23T00:00:00Z",
  updatedAt: "2026-07-23T00:00:00Z",
};

describe("a cluster's draft", () => {
  it("leaves a stored token out, so that saving other fields keeps it", () => {
    expect(draftToClusterInput(toClusterDraft(saved))).not.toHaveProperty("token");
  });
  it("leaves out the password of a gateway as well", () => {
    expect(draftToClusterInput(toClusterDraft(saved))).not.toHaveProperty("httpAuth");
    expect(draftToClusterInput({ ...toClusterDraft(saved), httpAuth: { act: "remove" } }).httpAuth).toBe("");
  });
  it("sends an empty token only when it is to be removed", () => {
    expect(draftToClusterInput({ ...toClusterDraft(saved), token: { act: "remove" } }).token).toBe("");
    expect(
      draftToClusterInput({ ...toClusterDraft(saved), token: { act: "replace", value: "t" } }).token,
    ).toBe("t");
  });
  it("keeps a secret whose replacement is empty", () => {
    const input = draftToClusterInput({ ...toClusterDraft(saved), token: { act: "replace", value: " " } });
    expect(input).not.toHaveProperty("token");
  });
  it("splits addresses at lines and commas, keeps their order and skips empty ones", () => {
    expect(
      draftToClusterInput({ ...createEmptyClusterDraft(), addresses: " a:8500 \n\n b:8500, c:8500\n" })
        .addresses,
    ).toEqual(["a:8500", "b:8500", "c:8500"]);
  });
  it("keeps the policy of a saved cluster, and needs no approvals in a new one", () => {
    expect(draftToClusterInput(toClusterDraft(saved)).restoreApproval).toBe("second-person");
    expect(draftToClusterInput(createEmptyClusterDraft()).restoreApproval).toBe("none");
  });
  it("tests a saved cluster with its stored secrets", () => {
    const input = toSavedClusterTestInput({ ...saved, hasToken: false });
    expect(input.id).toBe("c-1");
    expect(input).not.toHaveProperty("token");
  });
});

it("writes pasted addresses as they are stored, so that a form can tell whether they are new and use TLS", () => {
  const addresses = `"https://10.0.0.1:8501", HTTPS://10.0.0.2:8501\r\n`;
  expect(draftToClusterInput({ ...createEmptyClusterDraft(), addresses }).addresses).toEqual([
    "https://10.0.0.1:8501",
    "https://10.0.0.2:8501",
  ]);
});
