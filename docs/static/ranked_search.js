// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0
//
// Replaces the ranking of Sphinx's searchtools.js with BM25 over the passages that
// extensions/ranked_search.py writes. A page need not contain every word of the query.
"use strict";

(() => {
  const STOP_WORDS = new Set(`a about an and any are as at be by can could do does for from get happen
    happens has have how i if in into is it its me mean means must my need of on or our own s should
    that the there this to use used using want we what when where which who why will with work works
    would you your`.split(/\s+/));
  // Each group counts as its first word.
  const SYNONYMS = [
    "resolve resolution", "install installation", "authentication authenticate auth login",
    "estop e-stop", "lidar laser", "parameter param setting", "ui gui",
    "order task job mission", "allocation allocate assign assignment dispatch", "kubernetes k8s",
    "deploy deployment", "elevator lift", "performance benchmark", "http rest", "wifi wi-fi wlan",
    "crash die dies", "submit send", "collision collide", "vehicle agv amr",
  ].map((group) => group.split(" "));
  const WEIGHT = { page: 2, section: 3, key: 2 }; // of a word in a title or in a row's first cell
  const SATURATION = 1.2, LENGTH_PENALTY = 0.5; // k1 and b of BM25
  // These pages mention every subject and explain none.
  const PRIOR = { index: 0.5, changelog: 0.5, "reference/glossary": 0.8, "project/decisions": 0.85,
                  "reference/messages": 0.8, "reference/python_api": 0.8, "reference/http_api": 0.9 };

  const stemmer = new Stemmer();
  const stems = new Map(SYNONYMS.flatMap(
    (group) => group.map((word) => [word.replace("-", ""), stemmer.stemWord(group[0])])));
  const aliases = new Map([...stems].map(([word, stem]) => [stemmer.stemWord(word), stem]));

  function stemOf(word) {
    if (!stems.has(word)) {
      const stem = stemmer.stemWord(word);
      stems.set(word, aliases.get(stem) ?? stem);
    }
    return stems.get(word);
  }

  // `heartbeat_s` counts as itself and as its parts, `VDA5050` as `VDA 5050`.
  function termsOf(text) {
    const words = text.toLowerCase().replace(/\b(e|wi)-(stop|fi)/g, "$1$2")
      .replace(/\b(vda|ros)(\d)/g, "$1 $2").match(/[\p{L}\p{N}_]+/gu) ?? [];
    return words.flatMap((word) => word.includes("_") ? [word, ...word.split("_")] : [word])
      .filter((word) => word && !STOP_WORDS.has(word)).map(stemOf);
  }

  function bagOf(...weightedTexts) {
    const bag = { counts: new Map(), length: 0 };
    for (const [text, weight] of weightedTexts)
      for (const term of termsOf(text)) {
        bag.counts.set(term, (bag.counts.get(term) ?? 0) + weight);
        bag.length += 1;
      }
    return bag;
  }

  // Returns a function that scores one of the bags for some terms.
  function scorerOf(bags, rarity) {
    const average = bags.reduce((sum, bag) => sum + bag.length, 0) / bags.length;
    return (bag, terms) => terms.reduce((sum, term) => {
      const count = bag.counts.get(term) ?? 0;
      const norm = SATURATION * (1 - LENGTH_PENALTY + LENGTH_PENALTY * bag.length / average);
      return sum + rarity(term) * count / (count + norm);
    }, 0);
  }

  const pages = MANUAL_PAGES.map((page) => ({
    ...page,
    heading: bagOf([page.title, 1]),
    whole: bagOf([page.title, WEIGHT.page], ...page.sections.flatMap((section) => [
      [section.title, WEIGHT.section], [section.passages.flat().join(" "), 1]])),
    passages: page.sections.flatMap((section) => section.passages.map(([key, text]) => ({
      section,
      ...bagOf([page.title, 1], [section.title, key ? 1 : WEIGHT.section], [key, WEIGHT.key],
               [text, 1]),
    }))),
  }));
  const passages = pages.flatMap((page) => page.passages);
  const frequency = new Map();
  for (const passage of passages)
    for (const term of passage.counts.keys()) frequency.set(term, (frequency.get(term) ?? 0) + 1);
  const rarity = (term) => Math.log(1 + passages.length / (frequency.get(term) ?? 1));
  const scorePassage = scorerOf(passages.filter((passage) => passage.length > 20), rarity);
  const scoreWhole = scorerOf(pages.map((page) => page.whole), rarity);
  const scoreHeading = scorerOf(pages.map((page) => page.heading), rarity);

  // Returns one result for each page, linked to its best section; the best comes last.
  Search._performSearch = (query) => {
    document.getElementById("search-progress")?.replaceChildren();
    const terms = [...new Set(termsOf(query))];
    const escape = (text) => text.replace(/&/g, "&amp;").replace(/</g, "&lt;");
    return pages.filter((page) => terms.some((term) => page.whole.counts.has(term))).map((page) => {
      const [best, section] = page.passages
        .map((passage) => [scorePassage(passage, terms), passage.section])
        .reduce((first, second) => second[0] > first[0] ? second : first);
      const score = (PRIOR[page.name] ?? 1)
        * (best + 0.5 * scoreWhole(page.whole, terms) + 0.5 * scoreHeading(page.heading, terms));
      const isTop = section === page.sections[0];
      return [page.name, escape(isTop ? page.title : `${page.title} > ${section.title}`),
              isTop ? "" : `#${section.anchor}`, null, score, page.name, "text"];
    }).sort((first, second) => first[4] - second[4]);
  };
})();
