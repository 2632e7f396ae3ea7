// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0
//
// Replaces the ranking of Sphinx's searchtools.js with BM25 over the passages that
// extensions/ranked_search.py writes. A page need not contain every word of the query.
"use strict";

(() => {
  const STOP_WORDS = new Set(`a about an and any are as at be by can could do does for from get
    happen happens has have how i if in into is it its known many me mean means must my need of on or
    our own s should support supported that the there this to up use used using want we what when
    where which who why will with work works would you your`.split(/\s+/));
  // Each group counts as its first word.
  const SYNONYMS = [
    "resolve resolution", "install installation", "authentication authenticate auth login",
    "lidar laser", "parameter param setting", "ui gui",
    "order task job mission", "allocation allocate assign assignment dispatch", "kubernetes k8s",
    "deploy deployment", "elevator lift", "performance benchmark", "http rest", "wifi wlan",
    "crash die", "submit send", "collision collide", "vehicle agv amr", "amqp rabbitmq",
  ].map((group) => group.split(" "));
  // How much a match counts in each part of a page, and in a row's first cell.
  const WEIGHT = { passage: 1, sectionTitle: 0.5, pageTitle: 0.6, page: 0.6, key: 2 };
  const PAIR_WEIGHT = 0.3; // of two words that are adjacent in both the query and the text
  const SATURATION = 1.2, LENGTH_PENALTY = 0.5; // k1 and b of BM25
  // These pages mention nearly every subject, so a page that explains it goes first.
  const PRIOR = {
    index: 0.5, changelog: 0.5, limitations: 0.85, "project/decisions": 0.85,
    "reference/commands": 0.8, "reference/glossary": 0.85, "reference/http_api": 0.85,
    "reference/launch_arguments": 0.9, "reference/messages": 0.8, "reference/metrics": 0.85,
    "reference/parameters": 0.9, "reference/python_api": 0.8, "reference/topics": 0.9,
    tutorials: 0.9,
  };

  // For a query that is a page's whole title, and for the parameters when it asks for one.
  const LOOKUP_BOOST = 1.6;
  const NEAR = 0.75, EXCERPT_LENGTH = 200;

  const escape = (text) => text.replace(/&/g, "&amp;").replace(/</g, "&lt;");
  const stemmer = new Stemmer();
  const synonyms = new Map(SYNONYMS.flatMap(
    (group) => group.map((word) => [stemmer.stemWord(word), stemmer.stemWord(group[0])])));
  // The stemmer would take these for "limit" and "local".
  const stems = new Map([["limitation", "limitation"], ["limitations", "limitation"],
                         ["localization", "localizer"], ["localizer", "localizer"]]);

  function stemOf(word) {
    if (!stems.has(word)) {
      const stem = stemmer.stemWord(word);
      stems.set(word, synonyms.get(stem) ?? stem);
    }
    return stems.get(word);
  }

  // Returns stems and pairs of adjacent stems. `heartbeat_s` counts as itself and as its parts.
  function termsOf(text) {
    const words = text.toLowerCase().replace(/\b(e|one|wi)-(stop|way|fi)/g, "$1$2")
      .replace(/\b(vda|ros)(\d)/g, "$1 $2").match(/[\p{L}\p{N}_]+/gu) ?? [];
    const found = words.flatMap((word) => word.includes("_") ? [word, ...word.split("_")] : [word])
      .filter((word) => word && !STOP_WORDS.has(word)).map(stemOf);
    return [...found, ...found.slice(1).map((stem, before) => `${found[before]} ${stem}`)];
  }

  // Counts the terms of some [text, weight].
  function bagOf(...texts) {
    const bag = { counts: new Map(), length: 0 };
    for (const [text, weight] of texts)
      for (const term of termsOf(text)) {
        bag.counts.set(term, (bag.counts.get(term) ?? 0) + weight);
        bag.length += 1;
      }
    return bag;
  }

  const pages = MANUAL_PAGES.map((page) => ({
    ...page,
    heading: bagOf([page.title, 1]),
    whole: bagOf(...page.sections.map((one) => [[one.title, ...one.passages.flat()].join(" "), 1])),
    passages: page.sections.flatMap((section) => {
      const heading = bagOf([section.title, 1]);
      return section.passages.map(([key, text]) => ({
        section, heading, key, text, body: bagOf([section.title, 1], [key, WEIGHT.key], [text, 1]),
      }));
    }),
  }));
  const passages = pages.flatMap((page) => page.passages);
  const parameterNames = new Set(MANUAL_PAGES.find((page) => page.name === "reference/parameters")
    .sections.flatMap((section) => section.passages.map(([key]) => key))
    .filter((key) => key.includes("_")));
  const frequency = new Map();
  for (const passage of passages)
    for (const term of passage.body.counts.keys())
      frequency.set(term, (frequency.get(term) ?? 0) + 1);
  const rarity = (term) => (term.includes(" ") ? PAIR_WEIGHT : 1)
    * Math.log(1 + passages.length / (frequency.get(term) ?? 1));

  // Returns a function that scores a bag for some terms, given the typical length of such bags.
  const scorer = (weight, typicalLength) => (bag, terms) => terms.reduce((sum, term) => {
    const count = bag.counts.get(term) ?? 0;
    const norm = SATURATION * (1 - LENGTH_PENALTY + LENGTH_PENALTY * bag.length / typicalLength);
    return sum + weight * rarity(term) * count / (count + norm);
  }, 0);
  const scorePassage = scorer(WEIGHT.passage, 150), scorePage = scorer(WEIGHT.page, 1500);
  const scoreSectionTitle = scorer(WEIGHT.sectionTitle, 6);
  const scorePageTitle = scorer(WEIGHT.pageTitle, 6);

  // Returns HTML for the part of a passage from its first sentence that has one of the terms.
  function excerptOf({ key, text }, terms) {
    const sentences = text.split(/(?<=\.)\s+/);
    const matches = (sentence) => termsOf(sentence).some((term) => terms.includes(term));
    const first = key ? 0 : sentences.findIndex(matches);
    const rest = `${key} ${sentences.slice(Math.max(first, 0)).join(" ")}`.trim();
    return escape(rest.length > EXCERPT_LENGTH ? `${rest.slice(0, EXCERPT_LENGTH)}...` : rest);
  }

  // Returns one result for each page, linked to a matching section; the best comes last.
  Search._performSearch = (query) => {
    document.getElementById("search-progress")?.replaceChildren();
    const terms = [...new Set(termsOf(query))];
    const asksForParameter = /\bdefault|\bparam/i.test(query) || parameterNames.has(query.trim());
    return pages.filter((page) => terms.some((term) => page.whole.counts.has(term))).map((page) => {
      const scores = page.passages.map(
        ({ heading, body }) => scorePassage(body, terms) + scoreSectionTitle(heading, terms));
      const best = Math.max(...scores);
      const isLookup = String([...page.heading.counts.keys()]) === String(terms)
        || (page.name === "reference/parameters" && asksForParameter);
      const prior = PRIOR[page.name] ?? PRIOR[page.name.split("/")[0]] ?? 1;
      const score = prior * (isLookup ? LOOKUP_BOOST : 1)
        * (best + scorePage(page.whole, terms) + scorePageTitle(page.heading, terms));
      // Prose introduces a subject before it details it, so an earlier near match is shown instead.
      const top = page.passages[scores.indexOf(best)];
      const passage = top.key ? top : page.passages[scores.findIndex((one) => one >= NEAR * best)];
      const { title, anchor } = passage.section;
      const isFirst = passage.section === page.sections[0];
      return [page.name, escape(isFirst ? title : `${page.title} > ${title}`),
              isFirst ? "" : `#${anchor}`, excerptOf(passage, terms) || escape(title), score,
              page.name, "text"];
    }).sort((first, second) => first[4] - second[4]);
  };
})();
