// Copyright 2026 robot_swarm_orch contributors
// SPDX-License-Identifier: Apache-2.0
//
// An HTTP client for a warehouse management system, like wms.py. Copy what you need from `Fleet`.
// Only the types used here are declared. openapi-typescript generates all from /v1/openapi.json.
//
//     node examples/wms.ts http://127.0.0.1:8080      # with ./swarm demo; otherwise set TOKEN
//
// Node 22.18 and later run this file directly. For older versions, compile it first.

declare const process: { argv: string[]; env: Record<string, string | undefined>; exit(code: number): never };

interface Order {
  order_id: string; state: string; index: number; robot: string | null; group: string | null; load_id: string | null;
}
interface Problem { detail: string }
interface Answers { orders: { order_id: string; status: number; problem: Problem | null }[] }
interface Load { load_id: string; state: string; place: string | null; robot: string | null }
interface Report { rows: { name: string | null; figures: { done: number | null } }[] }
interface Place { place: string; kind: string }

const COME_BACK = [429, 503]; // retry: overloaded, or no leader at the moment
const ENDED = ['done', 'failed', 'cancelled'];
const pause = (seconds: number) => new Promise((resolve) => { setTimeout(resolve, 1000 * seconds); });

/** The fleet rejected a request, and retrying will not help. */
class Refused extends Error {}

/** A client of a fleet's gateway, such as http://127.0.0.1:8080. */
class Fleet {
  private readonly url: string;
  private readonly headers: Record<string, string>;

  constructor(url: string, token = '') {
    this.url = `${url}/v1`;
    this.headers = { 'Content-Type': 'application/json', ...(token && { Authorization: `Bearer ${token}` }) };
  }

  /** Submit up to 1,000 orders; return the reasons for the rejected ones. */
  async handIn(orders: { order_id: string; [field: string]: unknown }[]): Promise<Map<string, string>> {
    const refused = new Map<string, string>();
    let open = orders;
    while (open.length) { // retrying is safe: the order ID is an idempotency key
      const answers = (await this.call<Answers>('POST', '/orders', { orders: open })).orders;
      const again = new Set(answers.filter((one) => COME_BACK.includes(one.status)).map((one) => one.order_id));
      for (const one of answers) {
        if (one.problem && !again.has(one.order_id)) refused.set(one.order_id, one.problem.detail);
      }
      open = open.filter((order) => again.has(order.order_id));
      if (open.length) await pause(1);
    }
    return refused;
  }

  /** Yield each order of a group, then each change, until all orders have ended. */
  async* follow(group: string): AsyncGenerator<Order> {
    const known = new Map<string, Order>();
    const isNews = (order: Order) => {
      if (order.group !== group || order.index <= (known.get(order.order_id)?.index ?? 0)) return false;
      known.set(order.order_id, order);
      return true;
    };
    const hasEnded = () => known.size > 0 && [...known.values()].every((order) => ENDED.includes(order.state));
    while (!hasEnded()) {
      try {
        for await (const line of this.events()) {
          if (line.startsWith('retry: ')) { // the stream is open; the list covers earlier changes
            for await (const order of this.orders({ group })) if (isNews(order)) yield order;
          } else if (line.startsWith('data: ')) {
            const event = JSON.parse(line.slice(6)) as Order;
            if (isNews(event)) yield event;
          }
          if (hasEnded()) return;
        }
      } catch (error) {
        if (error instanceof Refused) throw error;
      }
      await pause(1); // connection lost: reconnect, to this or another gateway
    }
  }

  /** Yield the orders that match, such as { group: 'wave-7' } or { state: 'failed' }. */
  async* orders(filters: Record<string, string>): AsyncGenerator<Order> {
    let after: string | null = '';
    while (after !== null) {
      const query = new URLSearchParams({ ...filters, ...(after && { after }) });
      const page: { orders: Order[]; next: string | null } = await this.call('GET', `/orders?${query}`);
      yield* page.orders;
      after = page.next;
    }
  }

  /** Change the priority or the deadline of an order. */
  change(orderId: string, what: { priority?: number; deadline?: string | null }): Promise<unknown> {
    return this.call('PATCH', `/orders/${orderId}`, what);
  }

  /** Cancel an order. A load that was already picked is put down again. */
  cancel(orderId: string): Promise<unknown> {
    return this.call('DELETE', `/orders/${orderId}`);
  }

  /** Return a load's location and history. */
  where(loadId: string): Promise<Load> {
    return this.call('GET', `/loads/${encodeURIComponent(loadId)}`);
  }

  /** Return the report since a time, by default with one row per station. */
  report(since: Date, by = 'station'): Promise<Report> {
    return this.call('GET', `/reports?${new URLSearchParams({ since: since.toISOString(), by })}`);
  }

  /** Return the JSON response, retrying until there is one; throw Refused. */
  async call<Answer>(method: string, path: string, content?: unknown): Promise<Answer> {
    for (;;) {
      try {
        const answer = await this.open(method, path, AbortSignal.timeout(30_000), content);
        return await answer.json() as Answer;
      } catch (error) { // no connection or no response; retrying is safe
        if (error instanceof Refused) throw error;
        await pause(1);
      }
    }
  }

  /** Return the open response; throw Refused, or another error if a retry may help. */
  private async open(method: string, path: string, signal: AbortSignal, content?: unknown): Promise<Response> {
    const body = content === undefined ? undefined : JSON.stringify(content);
    const answer = await fetch(this.url + path, { method, headers: this.headers, body, signal });
    if (answer.ok) return answer;
    const { detail } = await answer.json() as Problem;
    if (!COME_BACK.includes(answer.status)) throw new Refused(`${method} ${path}: ${detail}`);
    await pause(Number(answer.headers.get('Retry-After')));
    throw new Error(detail);
  }

  /** Yield the lines of the event stream. */
  private async* events(): AsyncGenerator<string> {
    const leave = new AbortController();
    try {
      const answer = await this.open('GET', '/events', leave.signal);
      const reader = answer.body!.pipeThrough(new TextDecoderStream()).getReader();
      let rest = '';
      for (let part = await reader.read(); !part.done; part = await reader.read()) {
        const lines = (rest + part.value).split('\n');
        rest = lines.pop()!;
        yield* lines;
      }
    } finally {
      leave.abort();
    }
  }
}

/** Run an example shift. */
async function main(url: string): Promise<void> {
  const fleet = new Fleet(url, process.env.TOKEN);
  const began = new Date();
  const { places } = await fleet.call<{ places: Place[] }>('GET', '/places');
  const station = places.find((one) => one.kind === 'station')!.place;
  const shelves = places.filter((one) => one.kind === 'storage').slice(0, 4);
  const wave = `wave-${began.toISOString().slice(11, 19).replaceAll(':', '')}`;
  const refused = await fleet.handIn(shelves.map((shelf, index) => ({
    order_id: `${wave}-${index + 1}`, group: wave, kind: 'move', pick: shelf.place, drop: station,
    load_id: `PAL-${wave}-${index + 1}`, priority: 200,
  })));
  console.log(`${shelves.length - refused.size} orders of ${wave} are accepted`, ...refused.values());
  await fleet.change(`${wave}-2`, { priority: 250 });
  await fleet.cancel(`${wave}-4`);
  for await (const order of fleet.follow(wave)) {
    console.log(order.order_id, order.state, order.robot ?? '');
    if (order.state === 'carrying') {
      const load = await fleet.where(order.load_id!);
      console.log(load.load_id, 'is', load.state, load.robot ?? load.place);
    }
  }
  for (const row of (await fleet.report(new Date(began.getTime() - 8 * 3_600_000))).rows) {
    console.log(row.name ?? 'storage', row.figures.done, 'orders done');
  }
}

main(process.argv[2] ?? 'http://127.0.0.1:8080').catch((error: Error) => {
  console.error(error.message);
  process.exit(1);
});
