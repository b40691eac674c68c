// The API's pictures and checks in other languages, and a teacher's own catalog.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { pathToFileURL } from "node:url";

import { HEADLINE, catalog } from "../../node/catalogs.mjs";

export const name = "languages";

const KEYS = "keys alice,bob\ntopic orders partitions=3";
const GROUP = "group\ntopic orders partitions=3\ngroup A,B\n2s C join\nexpect idle=0";
const inLanguage = (figure, tag) => figure.replace("\n", ` language=${tag}\n`);
const saved = (file) => readFileSync(new URL(`../../data/catalogs/${file}`, import.meta.url));

/** Catalogs that `msgfmt -c` accepts, with their language and a part of their translation. */
const SAVED = [
  ["after-two-upgrades.po", "fr", "chaque clé"],
  ["iso-8859-2.po", "pl", "każdego"],
  ["cp1251.po", "ru", "хеширует ключ"],
  ["koi8-r.po", "ru", "хеширует ключ"],
  ["british.po", "en-GB", "works out each colour"],
  ["shift-jis.po", "ja", "ソアを表示"],
  ["big5.po", "zh-TW", "功能許可"],
  ["serbian-latin.po", "sr@latin", "hešira"],
  ["serbian-latin.po", "sr-Latn", "hešira"],
];

export async function run(t) {
  const { default: init, Simulation, checkCatalog, checkLesson, pageText, renderGif, renderLesson } = await import(pathToFileURL(`${t.dist}/logarium.js`).href);
  await init();

  await t.test("in Node, init() is enough for every shipped language", () => {
    for (const figure of [KEYS, GROUP]) {
      const pictures = ["en", "de", "es", "zh", "en-XA"].map((language) => renderLesson(figure, { language }));
      assert.equal(new Set(pictures).size, pictures.length);
      assert.match(pictures[3], /\p{Script=Han}/u);
      assert.equal(renderLesson(figure, { language: "de-AT" }), pictures[1]);
      assert.equal(renderLesson(figure), pictures[0]);
    }
  });

  await t.test("a figure's own language is used unless the option names another", () => {
    const [english, pseudo] = [renderLesson(GROUP), renderLesson(GROUP, { language: "en-XA" })];
    assert.notEqual(pseudo, english);
    assert.equal(renderLesson(inLanguage(GROUP, "en-XA")), pseudo);
    assert.equal(renderLesson(inLanguage(GROUP, "en-XA"), { language: "en" }), english);
  });

  await t.test("a GIF ends on the still picture of its language", () => {
    const frames = [];
    const options = { width: 800, height: 440, language: "en-XA" };
    renderGif(GROUP, (svg) => ({ width: 1, height: 1, data: Uint8Array.of(frames.push(svg), 0, 0, 255) }), options);
    assert.equal(frames.at(-1), renderLesson(GROUP, options));
    assert.deepEqual(frames.filter((svg) => !svg.includes("é")), []);
  });

  await t.test("lessons and simulations are translated only in the views that have a translation", () => {
    const lesson = readFileSync(`${t.dist}/lessons/grow-the-topic.toml`);
    const simulation = new Simulation("grow-the-topic");
    simulation.advance(3000);
    for (const draw of [(options) => simulation.svg(options), (options) => renderLesson(lesson, options)]) {
      for (const view of ["topic", "cluster"]) assert.notEqual(draw({ view, language: "en-XA" }), draw({ view }));
      assert.equal(draw({ view: "storage", language: "en-XA" }), draw({ view: "storage" }));
    }
    simulation.free();
  });

  await t.test("an unknown language is refused with the shipped ones", async () => {
    const unknown = { name: "LogariumError", code: "language.unknown", message: /"tlh".*de, es or zh/ };
    assert.throws(() => renderLesson(KEYS, { language: "tlh" }), unknown);
    assert.throws(() => renderLesson(inLanguage(KEYS, "tlh")), unknown);
    await assert.rejects(init({ language: "tlh" }), unknown);
    assert.throws(() => renderLesson(KEYS, { language: 7 }), { code: "options.language" });
    await assert.rejects(init({ messages: "fr.po" }), { code: "options.messages" });
    const [{ severity, line, column }, ...others] = checkLesson(`# A note\n${inLanguage(GROUP, "tlh")}`).problems;
    assert.deepEqual([severity, line, column, others], ["error", 2, 7, []]);
  });

  await t.test("expect lines hold in every language", () => {
    for (const tag of ["de", "es", "zh"]) {
      assert.deepEqual(checkLesson(inLanguage(GROUP, tag)).problems, []);
      assert.deepEqual(checkLesson(inLanguage(GROUP, tag).replace("idle=0", "idle=2")), checkLesson(GROUP.replace("idle=0", "idle=2")));
    }
  });

  await t.test("a teacher's catalog adds a language, and its text stays text", async () => {
    await init({ messages: catalog("fr", "<b>{function}</b> & {client}") });
    const picture = renderLesson(inLanguage(KEYS, "fr"));
    assert.match(picture, /&lt;b&gt;murmur2&lt;\/b&gt; &amp; /);
    assert.doesNotMatch(picture, /<b>/);
  });

  await t.test("a teacher's catalog corrects one message of a shipped language", async () => {
    const [shipped, group] = [KEYS, GROUP].map((figure) => renderLesson(figure, { language: "de" }));
    await init({ language: "de", messages: Buffer.from(`\ufeff${catalog("de", "{client} würfelt mit {function}.")}`, "utf16le") });
    assert.match(renderLesson(KEYS, { language: "de" }), /würfelt mit murmur2/);
    assert.equal(renderLesson(GROUP, { language: "de" }), group);
    await init({ language: "de" });
    assert.equal(renderLesson(KEYS, { language: "de" }), shipped);
  });

  for (const [file, language, text] of SAVED) {
    await t.test(`${file} is read as gettext reads it, for ${language}`, async () => {
      const messages = saved(file);
      const { problems } = await checkCatalog(messages);
      assert.deepEqual(problems.filter(({ message }) => !message.includes("leaves out")), []);
      await init({ messages });
      assert.ok(renderLesson(inLanguage(KEYS, language)).includes(text));
    });
  }

  await t.test("one bad message stays English with a warning, and the others are translated", async () => {
    const { warn } = console;
    const warnings = [];
    console.warn = (...words) => warnings.push(words.join(" "));
    await init({ messages: saved("one-plural-form-empty.po") }).finally(() => (console.warn = warn));
    assert.match(warnings.join("\n"), /^Logarium: .*Line 14: .*not used\.$/);
    const picture = renderLesson(KEYS, { language: "pl" });
    assert.deepEqual([picture.includes("każdego"), /\d klucz/.test(picture)], [true, false]);
  });

  await t.test("a catalog that cannot be read as it says is refused with the cause", async () => {
    const declaring = (charset, text) => catalog("ko", `{client} ${text} {function}`).replace("ko\\n", `ko\\nContent-Type: text/plain; charset=${charset}\\n`);
    const bytes = (charset, text) => Buffer.from(declaring(charset, text), "latin1");
    for (const [messages, cause] of [
      [bytes("CP949", "\x8cc"), /CP949.*msgconv/],
      [bytes("BIG5-HKSCS", "\x9d\xef"), /BIG5-HKSCS.*msgconv/],
      [saved("cp850.po"), /CP850.*msgconv/],
      [saved("octal-escapes.po"), /Line 11: Escaped bytes.*msgconv/],
      [bytes("UTF-8", "\xe9"), /not valid UTF-8/],
      [Buffer.from(declaring("ISO-8859-1", "é")), /ISO-8859-1, but the file is UTF-8/],
      [Buffer.from(declaring("UTF-8", "é"), "utf16le"), /without a byte order mark/],
    ]) {
      await assert.rejects(init({ messages }), { code: "language.catalog", message: cause });
    }
    for (const messages of [declaring("CP949", "똠"), Buffer.from(declaring("ASCII", "똠")), Buffer.from(`\ufeff${declaring("CP1252", "똠")}`)]) {
      await init({ messages });
      assert.match(renderLesson(KEYS, { language: "ko" }), /똠/);
    }
  });

  await t.test("a broken catalog is reported with its line", async () => {
    const broken = catalog("fr", "{clé}");
    await assert.rejects(init({ messages: broken.replace('\\n"', "") }), { code: "language.catalog", message: /Line 2: .*quote/ });
    const places = async (input) => (await checkCatalog(input)).problems.map(({ severity, line }) => `${severity} ${line}`);
    assert.deepEqual(await places(broken), ["error 5"]);
    assert.deepEqual(await places(catalog("fr", HEADLINE)), []);
    assert.deepEqual(await places(`${catalog("fr", HEADLINE)}\nmsgid "No such message"\nmsgstr "Non"\n`), ["warning 7"]);
    assert.deepEqual(await places(Uint8Array.of(0xde, 0x12, 0x04, 0x95, 0, 0, 0, 0, 1, 0, 0, 0)), ["error null"]);
  });

  await t.test("the translation of a reworded message is still used", async () => {
    const messages = `${catalog("fr", HEADLINE)}
msgid "Your progress could not be saved. Keep this page open, and check that you are online and signed in."
msgstr "Progression non enregistrée."`;
    assert.match((await checkCatalog(messages)).problems[0].message, /has reworded .* still applies/);
    const translations = new Map((await pageText({ messages })).translations);
    assert.equal(translations.get("Your progress could not be saved. Check that you are online."), "Progression non enregistrée.");
  });
}
