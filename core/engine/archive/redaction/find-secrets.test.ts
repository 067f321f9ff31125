// biome-ignore-all lint/suspicious/noTemplateCurlyInString: the files refer to variables in this way.
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { findSecrets } from "./find-secrets.ts";
import { hasSecretPattern } from "./secret-shapes.ts";

/** Puts each secret into «», or replaces it. */
function mark(text: string, replace = (secret: string): string => `«${secret}»`): string {
  let marked = "";
  let position = 0;
  for (const [start, end] of findSecrets(text)) {
    marked += text.slice(position, start) + replace(text.slice(start, end));
    position = end;
  }
  return marked + text.slice(position);
}

const pem = (body: string): string => `-----BEGIN RSA PRIVATE KEY-----${body}-----END RSA PRIVATE KEY-----`;
const jwt = "eyJhbGciOiJub25lIn0.eyJzdWIiOiJmYWtlIn0.not-a-signature";

it.each([
  "db:\n  user: ada\n  password: «two words; #1»\n  pool: 20",
  "password: «x»\r\nport: 1\r\n",
  "password: «123456»",
  "password: '«it''s»' # quoted",
  "secret: >-\n  «first\n  second: line»\nissuer: me",
  "api-keys:\n- «one»\n- «two»\nport: 80",
  "credentials:\n  username: ada\n  partner: «abc»\n  enabled: true\nother: abc",
  "token-service:\n  image: web\n  password: «x»",
  "env:\n  - name: DB_PASSWORD\n    value: «x»\n  - name: DB_HOST\n    value: db",
  '- "DB_PASSWORD=«a b»"\n- "DB_HOST=db"',
  "db: {user: ada, password: «x», port: 1}",
  "# old: elastic.password=«x»\nelastic.api.key = «y»",
  "password=«#x»",
  "password: «${DB:default}»",
  'export SMTP__PASS="«a\\"b»"\nSMTP__PORT=25',
  "java -Dspring.datasource.password=«x» --port=80",
  "Server=db;Pwd=«a b»;Encrypt=true",
  "jdbc:mysql://db/shop?password=«x»&ssl=true",
  "url: amqp://ada:«p@ss»@mq:5672/jobs",
  "ada:«x»@tcp(db:3306)/shop",
  "headers.X-Api-Key=«x»",
  'acl {\n  tokens {\n    agent = "«x»"\n  }\n  enabled = true\n}\nencrypt = "«y»"',
  "private_key = <<EOF\n«x»\nEOF\nport = 1",
  "requirepass «x»",
  "jwt:\n  issuer: shop\n  key: «x»\n  cache:\n    key: a\n  signing:\n    key: «y»\nkafka:\n  key: id\nkey: b",
  "app:\r\n  JwtSettings: &defaults\r\n# note: old\r\n    Key: |\r\n      «x»\r\n  key: a",
  "auth: {jwt: {issuer: shop, key: «x»}}\nkey: a",
  'jwt {\n  key = "«x»"\n}\nkey = "a"',
  '{"Jwt":{"Issuer":"shop","Key":"«x»","Cache":{"Key":"a"},"signing":{"key":"«y»"}},"Key":"b"}',
  '{"jwt":[{"key":"«x»"}],"kafka":{"key":"id"},"jwtPublic":{"key":"a"}}',
  "password: «!x»",
  "password=«a\\\r\n  b»\r\nport=1",
  "postgres://ada:«a/b#c»@db/shop https://«0123456789abcdef»@git/a.git",
  '<db user="ada" password="«x»"/><password>«y»</password><port>1</port>',
  '<add key="Smtp:Password" value="«x»"/><add key="Host" value="mail"/>',
  "<secret><![CDATA[«a<b»]]></secret>",
  '{"password":null,"token":"«x»"}',
  '{"max_tokens":4096,"model":"small","api_key":"«x»"}',
  '{"tokens":["«a»","«b»"],"hosts":["a"]}',
  '[{"name":"DB_PASSWORD","value":"«x»"},{"name":"DB_HOST","value":"db"}]',
  '{"file":"a: 1\\npassword: «x\\"y»\\nb: 2","inner":"{\\"token\\":\\"«z»\\"}"}',
  '// not quite JSON\n{"max_tokens":4096,"password":"«x»","port":1,}',
  `{"key":"${pem("\\n«AAAA\\nBBBB»\\n")}"}`,
  pem("\n«Proc-Type: 4,ENCRYPTED\nDEK-Info: AES-128-CBC,00\n\nAAAA»\n"),
  "-----BEGIN PRIVATE KEY-----\n«cut off»",
  "curl -H 'X-Auth: Basic «YWRhOmh1bnRlcjI=»'",
  `use «${jwt}» here`,
  "ada:«$apr1$salt$0123456789abcdef»,bob:«$2y$05$0123456789abcdef»",
])("only the secrets are found in %j", (expected) => {
  expect(mark(expected.replace(/[«»]/g, ""))).toBe(expected);
});

it.each([
  "max_tokens: 4096\ntoken_ttl: 30m\nuse_token: true\npassword:\nsecret: ''",
  "token-uri: https://sso/token\nsecretName: db\nssl_key: /etc/ssl/shop.key",
  'password: ${DB_PASSWORD}\ntoken={{ key "a" }}\nurl=postgres://ada:${PASSWORD}@db',
  "upstream: http://token-service:8080/a\nimage: secrets:1.2\nid: arn:aws:secret:db",
  "SECRET_KEY = os.environ['SECRET_KEY']\nforgotPassword: Forgot your password?",
  "https://web:8080/users/ada@example.test ssh://git@host/a.git",
  "jwt:\n  key: ${JWT_KEY}\nsigning:\n  key: a\njwt: true\n  key: b",
  "partition-key=customer\npublic_key=AAAA",
  "# Basic authentication is off. Run login <token> first.",
  'key_prefix "secrets/" {\n  policy = "read"\n}\nservice "token" {\n  intentions = "write"\n}',
  "-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----",
])("nothing is found in %j", (text) => expect(mark(text)).toBe(text));

const fragments = [
  "password",
  "token",
  "jwt",
  "key",
  "name",
  "value",
  ": ",
  "=",
  '"',
  "'",
  "\\",
  "\n",
  " ",
  "{",
  "}",
  "<",
  ">",
  "|",
  "- ",
  "://a:b@",
  "🦊",
  pem("x"),
];
const awkwardText = fc.array(fc.constantFrom(...fragments), { maxLength: 20 }).map((parts) => parts.join(""));

it("the spans are in order, and neither empty nor inside a character", async () => {
  await fc.assert(
    fc.property(awkwardText, (text) => {
      const borders = findSecrets(text).flat();
      expect(borders).toEqual([...new Set(borders)].sort((a, b) => a - b));
      expect(borders.at(-1) ?? 0).toBeLessThanOrEqual(text.length);
      expect(mark(text)).not.toMatch(/[\ud800-\udfff]/u);
    }),
    { numRuns: 2_000 },
  );
});

it("masked JSON stays JSON", async () => {
  const { json } = fc.letrec<{ json: unknown }>((tie) => ({
    json: fc.oneof(
      { maxDepth: 3 },
      fc.oneof(awkwardText, fc.integer(), fc.constant(null)),
      fc.array(tie("json"), { maxLength: 3 }),
      fc.dictionary(fc.oneof(fc.constantFrom(...fragments), awkwardText), tie("json"), { maxKeys: 3 }),
      tie("json").map((inner) => JSON.stringify(inner)),
    ),
  }));
  await fc.assert(
    fc.property(json, fc.constantFrom(0, 2), (value, indent) => {
      expect(() => JSON.parse(mark(JSON.stringify([value], null, indent), () => "•"))).not.toThrow();
    }),
    { numRuns: 1_000 },
  );
});

describe("the format of a JSON web token", () => {
  it("is found in the same texts as before, so indexes don't change", async () => {
    const releasedPattern = /\beyJ[\w-]{10,}\.eyJ[\w-]{10,}\.[\w-]{10,}/;
    const part = fc.constantFrom("eyJ0123456789", ".eyJ0123456789", ".0123456789", "eyJ", ".", "-", "x", " ");
    await fc.assert(
      fc.property(fc.array(part, { maxLength: 8 }), (parts) => {
        expect(hasSecretPattern(parts.join(""))).toBe(releasedPattern.test(parts.join("")));
      }),
      { numRuns: 3_000, examples: [[["x", "-", "eyJ0123456789", ".eyJ0123456789", ".0123456789"]]] },
    );
  });
});

// A quadratic search would take minutes for each, and so exceed the test's time limit.
it.each(["eyJ-", "pw=a ", "pw= # ", "token=${a} ", "<token>", "://a:", "name=a", "token:\n", " "])(
  "a secret is found after 512 KiB of %j",
  (unit) => {
    const text = `${unit.repeat((512 * 1024) / unit.length)}.eyJ\npassword: hunter2`;
    expect(findSecrets(text).at(-1)?.[1]).toBe(text.length);
  },
);
