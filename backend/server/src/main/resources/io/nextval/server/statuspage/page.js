'use strict';
// Polls this node and renders the result. User-supplied names are inserted as text, never as HTML.

const $ = id => document.getElementById(id);
const SVG = 'http://www.w3.org/2000/svg';

// ---- formatting ---------------------------------------------------------------------------------

/** Adds thousands separators. 64-bit values arrive as strings, and stay exact. */
const digits = value => String(value).replace(/\B(?=(\d{3})+$)/g, ',');
const rate = value => digits(value >= 10 || Number.isInteger(value) ? Math.round(value) : value.toFixed(1));
const capital = text => text[0].toUpperCase() + text.slice(1);
const many = (count, thing) => `${digits(count)} ${thing}${count === 1 ? '' : 's'}`;

function duration(nanos) {
  const millis = nanos / 1e6;
  return nanos < 0 ? '–'
      : millis >= 1000 ? `${Number((millis / 1000).toFixed(1))} s`
      : `${Number(millis.toFixed(millis < 1 ? 2 : millis < 10 ? 1 : 0))} ms`;
}

function bytes(count) {
  const giga = count / 2 ** 30;
  return count < 0 ? '–' : giga >= 10 ? `${digits(Math.round(giga))} GB`
      : giga >= 1 ? `${giga.toFixed(1)} GB` : `${Math.round(count / 2 ** 20)} MB`;
}

const clock = date => date.toLocaleTimeString([], {hour: '2-digit', minute: '2-digit', second: '2-digit'});

function moment(millis) {
  const date = new Date(millis);
  const today = date.toDateString() === new Date().toDateString();
  return today ? clock(date) : `${date.toLocaleDateString([], {day: 'numeric', month: 'short'})} ${clock(date)}`;
}

// ---- the page's elements -----------------------------------------------------------------------

function set(element, text) {
  if (element.textContent !== text) element.textContent = text;
}

function make(tag, className, ...inside) {
  const element = document.createElement(tag);
  if (className) element.className = className;
  element.append(...inside);
  return element;
}

/** Keeps one child per item. Existing children are reused, so nothing flickers or loses focus. */
function fill(parent, items, create, update) {
  items.forEach((item, i) => update(parent.children[i] ?? parent.appendChild(create()), item));
  while (parent.children.length > items.length) parent.lastElementChild.remove();
}

/** A table cell. A phone shows no columns, so the words before and after label the value. */
function cell(row, i, className, text, before = '', after = '') {
  const td = row.children[i] ?? row.appendChild(make(i ? 'td' : 'th'));
  if (!i) td.scope = 'row';
  td.className = text === '–' ? `${className} empty` : className;
  td.dataset.before = before;
  td.dataset.after = after;
  if (text !== undefined) set(td, text);
  return td;
}

/** Sets the texts of the parent's children; the keys are their tag names. */
function parts(parent, texts) {
  const [kinds, values] = [Object.keys(texts), Object.values(texts)];
  if (!parent.children.length) parent.append(...kinds.map(kind => make(kind)));
  values.forEach((text, i) => set(parent.children[i], text));
}

// ---- requests ----------------------------------------------------------------------------------

async function ask(path) {
  const response = await fetch(new URL(path, location.origin), { // without a password in the address
    headers: {'X-Requested-With': 'page'}, signal: AbortSignal.timeout(10000)});
  if (!response.ok) {
    throw Object.assign(new Error((await response.text()).trim()), {status: response.status});
  }
  return response.json();
}

const pause = millis => new Promise(done => setTimeout(done, millis));

async function keep(millis, work) {
  for (;;) {
    if (!document.hidden) await work();
    await pause(millis);
  }
}

// ---- cluster status ----------------------------------------------------------------------------

let cluster = null;
let heard = null;

async function lookAtCluster() {
  try {
    cluster = await ask('api/cluster');
    heard = new Date();
    $('stale').hidden = true;
    document.body.classList.remove('old');
    showVerdict();
    showRates();
    showNodes();
    showActions();
    showClients();
    showEvents();
  } catch (problem) {
    showStale(problem);
  }
}

/** Reports why the node cannot be polled, with links to the pages of other nodes. */
function showStale(problem) {
  const stale = $('stale');
  document.body.classList.toggle('old', heard !== null);
  const node = cluster ? `Node ${cluster.by}` : 'This node';
  const since = heard ? ` Last updated at ${clock(heard)}.` : '';
  const why = problem.status === 401 ? `Your login is no longer valid.${since}`
      : problem.status === 404 ? `${node} is starting.${since}`
      : problem.status ? `${node} returned an error: ${problem.message}.${since}`
      : `${node} does not answer; this page keeps trying.${since}`;
  if (stale.hidden || stale.dataset.why !== why) {
    stale.dataset.why = why;
    stale.replaceChildren(why);
    if (problem.status === 401) link(stale, 'Log in again', '/');
    else if (!problem.status) elsewhere().forEach(([id, page]) => link(stale, `Open on ${id}`, page));
    stale.hidden = false;
    document.title = `✕ Nextval`;
  }
}

function link(parent, text, to) {
  const a = make('a', '', text);
  a.href = to;
  parent.append(' ', a);
}

/** Returns the pages of other nodes that this browser can reach, judging by their addresses. */
function elsewhere() {
  const local = host => /^(127\.|localhost$|\[?::1)/.test(host);
  return (cluster?.nodes ?? []).filter(n => n.up && n.id !== cluster.by && n.http).flatMap(n => {
    const [, host, port] = n.http.match(/^(.*):(\d+)$/) ?? [];
    const open = host === '0.0.0.0' || host === '[::]' ? n.host : host;
    return open && local(open) === local(location.hostname)
        ? [[n.id, `${location.protocol}//${open}:${port}/`]] : [];
  });
}

/** Joins the problems that have the same advice. */
function byAdvice(problems) {
  const joined = new Map();
  problems.forEach(({text, advice}) => {
    const key = advice || text;
    joined.set(key, {text: joined.has(key) ? `${joined.get(key).text}; ${text}` : text, advice});
  });
  return [...joined.values()];
}

function showVerdict() {
  const needed = cluster.groups.filter(group => !group.idle);
  const leaderless = needed.filter(group => !group.leader).length;
  const troubles = [...cluster.problems, ...cluster.nearEnds];
  const up = cluster.nodes.filter(node => node.up).length;
  const [state, sign, text] =
      leaderless === needed.length ? ['bad', '✕', 'All sequences are unavailable']
      : leaderless ? ['bad', '✕', 'Some sequences are unavailable']
      : troubles.length ? ['warn', '▲', 'The cluster is available but needs attention']
      : ['good', '✓', 'The cluster is healthy'];
  $('verdict').className = state;
  set($('headline'), `${sign} ${text}`);
  set($('tolerance'), capital(cluster.tolerance));
  set($('moves'), cluster.moves && capital(cluster.moves));
  $('moves').hidden = !cluster.moves;
  document.title = `${sign} Nextval`;
  const told = troubles.length ? byAdvice(troubles)
      : [{text: `${up === 1 ? 'the node answers' : `all ${up} nodes answer`} and every group has a leader`, advice: ''}];
  fill($('problems'), told, () => make('li', '', make('b'), make('span')), (li, problem) => {
    set(li.children[0], capital(problem.text));
    set(li.children[1], problem.advice ? `: ${problem.advice}` : '');
  });
  set($('seen'), `seen from node ${cluster.by}, version ${cluster.version}`
      + (cluster.user ? `, logged in as ${cluster.user}` : ''));
}

// ---- rates and latencies -----------------------------------------------------------------------

function showRates() {
  const now = cluster.now;
  set($('numbers'), rate(now.numbers));
  set($('calls'), rate(now.calls));
  set($('median'), duration(now.median));
  set($('p99'), duration(now.p99));
  ratePlot.show([cluster.seconds.map(second => second[0])]);
  latencyPlot.show([cluster.seconds.map(second => second[2]), cluster.seconds.map(second => second[3])]);
}

/** From 0 to a round number above the greatest value. */
function linear(greatest) {
  const power = 10 ** Math.floor(Math.log10(Math.max(greatest, 10)));
  const top = [1, 2, 5, 10].map(n => n * power).find(n => n >= greatest);
  return {ticks: [0, top / 2, top], at: value => value / top};
}

/** Powers of ten, since a slow call may take a thousand times as long as a quick one. */
function logarithmic(greatest, least) {
  const low = Math.floor(Math.log10(Math.max(least, 1e4)));
  const high = Math.max(low + 1, Math.ceil(Math.log10(greatest || 1)));
  const ticks = Array.from({length: high - low + 1}, (_, i) => 10 ** (low + i));
  return {ticks, at: value => Math.max(0, (Math.log10(value) - low) / (high - low))};
}

/** A plot of the last five minutes; pointer and arrow keys show the values of one second. */
class Plot {
  static SECONDS = 300;
  static HEIGHT = 150;
  static BOTTOM = 18;
  static LEFT = 52;

  constructor(id, name, counted, scale, format, classes) {
    this.figure = $(id);
    this.svg = this.figure.querySelector('svg');
    this.output = this.figure.querySelector('output');
    Object.assign(this, {name, counted, scale, format, lines: [], chosen: -1});
    this.ticks = this.add('g', 'ticks');
    this.area = this.add('path', 'area');
    this.paths = classes.map(className => this.add('path', `line ${className}`));
    this.cursor = this.add('path', 'cursor');
    this.nothing = this.add('text', 'nothing');
    this.begin = this.add('text', '');
    this.end = this.add('text', 'end');
    this.svg.addEventListener('pointermove', event => this.choose(this.second(event)));
    this.svg.addEventListener('pointerleave', () => this.choose(-1));
    this.svg.addEventListener('blur', () => this.choose(-1));
    this.svg.addEventListener('keydown', event => {
      const step = {ArrowLeft: 1, ArrowRight: -1}[event.key];
      if (step) {
        event.preventDefault();
        this.choose(Math.max(0, this.chosen + step));
      }
    });
    new ResizeObserver(() => this.draw()).observe(this.svg);
  }

  add(tag, className, parent = this.svg) {
    const element = document.createElementNS(SVG, tag);
    element.setAttribute('class', className);
    return parent.appendChild(element);
  }

  second(event) {
    const box = this.svg.getBoundingClientRect();
    return Math.max(0, Math.round((box.right - event.clientX) / (box.width - Plot.LEFT) * Plot.SECONDS));
  }

  choose(second) {
    this.chosen = Math.min(second, Plot.SECONDS - 1);
    this.draw();
  }

  show(lines) {
    this.lines = lines;
    this.draw();
  }

  x(second) {
    return (this.width - (this.width - Plot.LEFT) * second / (Plot.SECONDS - 1)).toFixed(1);
  }

  y(value) {
    return (Plot.HEIGHT - Plot.BOTTOM - (Plot.HEIGHT - Plot.BOTTOM - 8) * this.axis.at(value)).toFixed(1);
  }

  draw() {
    this.width = this.svg.clientWidth;
    if (!this.width) return;
    this.svg.setAttribute('viewBox', `0 0 ${this.width} ${Plot.HEIGHT}`);
    const values = this.lines.flat().filter(value => value > 0);
    const greatest = values.reduce((a, b) => Math.max(a, b), 0);
    this.axis = this.scale(greatest, values.reduce((a, b) => Math.min(a, b), greatest));
    this.drawTicks();
    this.paths.forEach((path, i) => path.setAttribute('d', this.path(this.lines[i] ?? [])));
    this.drawArea();
    this.cursor.setAttribute('d',
        this.chosen < 0 ? '' : `M${this.x(this.chosen)} 0V${Plot.HEIGHT - Plot.BOTTOM}`);
    this.write(this.nothing, this.width / 2, Plot.HEIGHT / 2,
        values.length ? '' : `no ${this.counted} reported in the last five minutes`);
    this.write(this.begin, Plot.LEFT, Plot.HEIGHT - 4, values.length ? '5 minutes ago' : '');
    this.write(this.end, this.width, Plot.HEIGHT - 4, values.length ? 'now' : '');
    this.tell(greatest);
  }

  write(text, x, y, words) {
    text.setAttribute('x', x);
    text.setAttribute('y', y);
    set(text, words);
  }

  drawTicks() {
    const at = this.lines.flat().some(value => value > 0) ? this.axis.ticks : [];
    const wanted = at.length > 5 ? at.filter((_, i) => i % 2 === 0) : at;
    fill(this.ticks, wanted, () => {
      const g = document.createElementNS(SVG, 'g');
      this.add('path', '', g);
      this.add('text', '', g);
      return g;
    }, (g, value) => {
      g.children[0].setAttribute('d', `M${Plot.LEFT} ${this.y(value)}H${this.width}`);
      this.write(g.children[1], Plot.LEFT - 6, Number(this.y(value)) + 4, this.format(value));
    });
  }

  /** A second without calls leaves a gap. */
  path(line) {
    let drawing = false;
    return line.map((value, second) => {
      const step = value < 0 ? '' : `${drawing ? 'L' : 'M'}${this.x(second)} ${this.y(value)}`;
      drawing = value >= 0;
      return step;
    }).join('');
  }

  drawArea() {
    const line = this.lines.length === 1 ? this.lines[0] : [];
    const floor = Plot.HEIGHT - Plot.BOTTOM;
    this.area.setAttribute('d', line.length < 2 ? ''
        : `${this.path(line)}V${floor}H${this.x(0)}Z`);
  }

  tell(greatest) {
    const values = this.lines.map(line => line[Math.max(this.chosen, 0)] ?? -1);
    const text = values.map(value => value < 0 ? '–' : this.format(value)).join(' and ');
    const when = this.chosen < 0 ? 'now' : `${this.chosen + 1} s ago`;
    set(this.output, this.chosen < 0 ? '' : `${when}: ${text}`);
    this.svg.setAttribute('aria-label',
        `${this.name}, ${when}: ${text}; in the last five minutes at most ${this.format(greatest)}`);
  }
}

const ratePlot = new Plot('rate-plot', 'Numbers per second', 'numbers', linear, rate, ['rate']);
const latencyPlot = new Plot('latency-plot', 'Call latency', 'calls', logarithmic, duration, ['median', 'p99']);

// ---- nodes and groups --------------------------------------------------------------------------

const groupName = number => number === 0 ? 'Catalog' : `Group ${number}`;

/** Returns a node's role in a group, as a CSS class and a label. */
function part(node, group) {
  const follower = group.followers.find(one => one.node === node.id);
  const behind = follower && follower.seconds > 2 ? `, ${digits(follower.behind)} behind` : '';
  return !group.members.includes(node.id) && !group.learners.includes(node.id) ? ['none', '–']
      : !node.up ? ['down', '✕ no answer']
      : group.leader === node.id ? ['leads', '★ leader']
      : !group.leader ? group.idle ? ['learns', '◌ no leader'] : ['down', '✕ no leader']
      : group.learners.includes(node.id) ? ['learns', `◌ learner${behind}`]
      : [behind ? 'late' : 'follows', `${behind ? '▲' : '✓'} follower${behind}`];
}

function showNodes() {
  const {nodes, groups} = cluster;
  const versions = new Set(nodes.map(node => node.version).filter(Boolean));
  const head = ['Node', 'Clients', 'Disk free', ...groups.map(group => groupName(group.group))];
  fill($('nodes').tHead.rows[0], head, () => {
    const th = make('th', '', make('span'), make('small'));
    th.scope = 'col';
    return th;
  }, (th, name) => {
    const group = groups[head.indexOf(name) - 3];
    th.className = name === 'Clients' || name === 'Disk free' ? 'number' : '';
    set(th.children[0], name);
    set(th.children[1], !group?.group ? ''
        : group.spare ? 'spare' : group.idle ? 'no slots' : `${many(group.slots, 'slot')} · ${rate(group.rate)}/s`);
  });
  fill($('nodes').tBodies[0], nodes, () => make('tr'), (row, node) => {
    const facts = [node.address, node.zone && `zone ${node.zone}`,
      versions.size > 1 && node.version && `version ${node.version}`, node.leaving && 'being removed'];
    row.className = node.up ? '' : 'down';
    parts(cell(row, 0, 'name'), {b: node.id, small: facts.filter(Boolean).join(' · ')});
    cell(row, 1, 'number', node.clients < 0 ? '–' : digits(node.clients), 'clients ');
    cell(row, 2, 'number', bytes(node.diskFree), '', ' free');
    groups.forEach((group, i) => {
      const [state, text] = part(node, group);
      cell(row, i + 3, `part ${state}`, text, `${head[i + 3]} `);
    });
    while (row.children.length > head.length) row.lastElementChild.remove();
  });
}

function showActions() {
  fill($('notes'), cluster.notes, () => make('li'), (li, note) => set(li, capital(note)));
  $('planned').hidden = !cluster.actions.length;
  fill($('actions'), cluster.actions, () => make('li'), (li, action) => {
    li.className = action.obstacle ? 'blocked' : '';
    parts(li, {b: capital(action.heading),
      span: `: ${action.text}${action.obstacle && `, but ${action.obstacle}`}`});
  });
}

function showClients() {
  $('callers').hidden = !cluster.clients.length;
  fill($('clients').tBodies[0], cluster.clients, () => make('tr'), (row, client) => {
    parts(cell(row, 0, 'name'), {b: client.application || 'unnamed', span: ` ${client.protocol}`});
    cell(row, 1, 'text', client.user || '–', 'user ');
    cell(row, 2, '', client.address, 'from ');
    cell(row, 3, '', client.node, 'on ');
    cell(row, 4, 'number', client.protocol === 'http' ? '–' : digits(client.connections), 'connections ');
    cell(row, 5, 'number', rate(client.rate), '', ' calls per second');
  });
}

// ---- sequences ---------------------------------------------------------------------------------

let from = 0;
let question = 0;

async function lookAtSequences() {
  const mine = ++question;
  const wanted = new URLSearchParams({search: $('search').value, order: $('order').value, from});
  try {
    const answer = await ask(`api/sequences?${wanted}`);
    if (mine === question) showSequences(answer);
  } catch (problem) {
    // The request for the cluster status reports the error.
  }
}

function showSequences(answer) {
  const {all, found, rows, reachable} = answer;
  from = answer.from;
  const searched = $('search').value.trim();
  set($('found'), searched ? `${digits(found)} of ${many(all, 'sequence')}` : many(all, 'sequence'));
  fill($('sequences').tBodies[0], rows, () => make('tr'), showSequence);
  $('sequences').hidden = !rows.length;
  $('none').hidden = rows.length > 0;
  set($('none'), all ? `No sequence has “${searched}” in its name.`
      : 'There are no sequences yet. Create one with CREATE SEQUENCE orders');
  $('pages').hidden = reachable <= 50;
  $('back').disabled = from === 0;
  $('more').disabled = from + rows.length >= reachable;
  set($('range'), `${digits(from + 1)} to ${digits(from + rows.length)}`
      + (reachable < found ? `; search to see those after the first ${digits(reachable)}` : ''));
}

function showSequence(row, s) {
  const secret = s.readable ? null : 'no permission';
  parts(cell(row, 0, 'name'), {span: `${s.schema}.`, b: s.name,
    small: [[s.format, s.numbering].filter(Boolean).join(' · '), s.skipped && unsettled(s)].filter(Boolean).join('\n')});
  if (s.listable) showCountersButton(cell(row, 1, 'number'), s);
  else if (s.counters !== undefined) plainCell(row, many(s.counters, 'counter'), '');
  else plainCell(row, secret ?? lastValue(s), 'last value ');
  showUse(cell(row, 2, 'use'), s);
  row.children[2].title = s.counters === undefined ? '' : 'The open counter that is closest to its end';
  cell(row, 3, 'number', s.readable ? digits(s.hour) : '–', '', ' in the last hour');
  cell(row, 4, '', s.cycle ? 'unlimited (cycles)' : s.ends || '–', 'time left ');
  cell(row, 5, '', hasBlocks(s) ? `${s.contract}, ${digits(s.cache)}` : s.contract);
  cell(row, 6, 'number', String(s.group), 'group ');
}

const unsettled = of => `${digits(of.open)} open, ${digits(of.void)} void, ${digits(of.skipped)} skipped`;
const hasBlocks = of => of.contract === 'ordered' || of.contract === 'cached';

/** The position of a sequence with blocks may be the end of a block that is not used up. */
const lastValue = of => of.last === '' ? 'none yet' : `${hasBlocks(of) ? 'up to ' : ''}${digits(of.last)}`;

/** Rows are reused, so the cell may still hold the button of another sequence. */
function plainCell(row, text, before) {
  row.children[1]?.querySelector('button')?.remove();
  cell(row, 1, 'number', text, before);
}

function showCountersButton(td, s) {
  if (!td.children.length) td.replaceChildren(make('button'));
  set(td.children[0], s.counters === undefined ? lastValue(s) : many(s.counters, 'counter'));
  td.children[0].onclick = () => openCounters(s, td.children[0]);
}

function showUse(td, s) {
  if (!td.children.length) td.append(make('span', 'bar', make('i')), make('span'));
  const percent = s.readable ? s.used * 100 : 0;
  const nearEnd = !s.cycle && percent >= 80;
  td.classList.toggle('full', nearEnd);
  td.querySelector('i').style.width = `${percent}%`;
  set(td.children[1], !s.readable ? '–' : (nearEnd ? '▲ ' : '')
      + (percent === 0 ? '0 %' : percent < 0.1 ? 'below 0.1 %' : `${percent >= 100 ? 100 : Math.min(percent, 99.9).toFixed(1)} %`));
}

function lookAnew() {
  from = 0;
  lookAtSequences();
}

function turn(by) {
  from = Math.max(0, from + by);
  lookAtSequences().then(() => $('sequences-title').scrollIntoView({block: 'start'}));
}

$('search-form').addEventListener('submit', event => event.preventDefault());
$('search').addEventListener('input', lookAnew);
$('order').addEventListener('change', lookAnew);
$('back').addEventListener('click', () => turn(-50));
$('more').addEventListener('click', () => turn(50));

// ---- the counters of one sequence --------------------------------------------------------------

let opened = null;
let counterQuestion = 0;

function openCounters(s, button) {
  opened = {schema: s.schema, name: s.name, button};
  set($('counters-title'), `${s.counters === undefined ? 'Accounts' : 'Counters'} of ${s.schema}.${s.name}`);
  $('counter').hidden = $('report').hidden = true;
  linkReports($('report'), {});
  $('series').value = '';
  $('counters').tBodies[0].replaceChildren();
  set($('counted'), '');
  $('details').hidden = false;
  lookAtCounters().then(() => $('counters-title').focus());
}

function closeCounters() {
  opened.button.focus();
  opened = null;
  $('details').hidden = true;
}

async function lookAtCounters() {
  const mine = ++counterQuestion;
  if (!opened) return;
  const wanted = new URLSearchParams({schema: opened.schema, name: opened.name, search: $('series').value});
  try {
    const answer = await ask(`api/counters?${wanted}`);
    if (mine === counterQuestion) showCounters(answer);
  } catch (problem) {
    if (mine === counterQuestion && (problem.status === 403 || problem.status === 404)) {
      $('counters').hidden = true;
      set($('counted'), capital(problem.message));
    }
  }
}

function showCounters({found, series, accounts, zone, closedBefore, rows}) {
  $('report').hidden = $('accounts-column').hidden = !accounts;
  $('series').hidden = $('series').labels[0].hidden = !series;
  $('counters').hidden = !rows.length;
  set($('counted'), [
    rows.length < found ? `first ${rows.length} of ${many(found, 'counter')}` : many(found, 'counter'),
    zone && `time zone ${zone}`, closedBefore && `closed before ${closedBefore}`].filter(Boolean).join(' · '));
  fill($('counters').tBodies[0], rows, () => make('tr'), (row, counter) => {
    const period = counter.start === counter.end ? counter.start : `${counter.start} to ${counter.end}`;
    parts(cell(row, 0, 'name'), {b: counter.series || '–'});
    cell(row, 1, '', (period || '–') + (counter.closed ? ', closed' : ''));
    cell(row, 2, 'number', lastValue(counter), 'last value ');
    showUse(cell(row, 3, 'use'), {readable: true, used: counter.used});
    const td = cell(row, 4, '');
    td.hidden = !accounts;
    if (!td.children.length) td.append(make('button'));
    set(td.children[0], unsettled(counter) + (counter.summarized ? `, ${digits(counter.summarized)} summarized` : ''));
    td.children[0].onclick = () => openCounter(counter, period);
  });
}

function linkReports(parent, counter) {
  ['html', 'csv'].forEach((format, i) => parent.children[i].href = new URL(
      `api/report?${new URLSearchParams({schema: opened.schema, name: opened.name, ...counter, format})}`, location.origin));
}

async function openCounter({series, start}, period) {
  set($('counter-title'), ['Open, void and skipped numbers', series, period].filter(Boolean).join(' · '));
  linkReports($('counter-report'), {series, start});
  $('counter').hidden = false;
  await showAccounts($('unsettled'), $('listed'), 'All numbers are settled',
      `api/numbers?${new URLSearchParams({schema: opened.schema, name: opened.name, series, start})}`);
  $('counter-title').focus();
}

$('counters-form').addEventListener('submit', event => event.preventDefault());
$('series').addEventListener('input', lookAtCounters);
$('close').addEventListener('click', closeCounters);

// ---- accounts ----------------------------------------------------------------------------------

const byWhom = (millis, user) => [millis && new Date(millis).toLocaleString([], {dateStyle: 'medium', timeStyle: 'medium'}),
  user && `by ${user}`].filter(Boolean).join(' ') || '–';

/** Fills a table with the accounts that a request returns. Only the latest request counts. */
async function showAccounts(table, output, none, path) {
  table.dataset.path = path;
  table.hidden = true;
  set(output, 'Loading…');
  const {rows, more, problem} = await ask(path).catch(problem => ({rows: [], problem}));
  if (table.dataset.path !== path) return;
  set(output, problem ? capital(problem.message) : !rows.length ? none
      : more ? `showing ${rows.length}; there are more` : `${rows.length} found`);
  table.hidden = !rows.length;
  fill(table.tHead.rows[0], ['Number', 'State', 'Key', 'Date', 'Drawn', 'Settled or voided'],
      () => Object.assign(make('th'), {scope: 'col'}), set);
  fill(table.tBodies[0], rows, () => make('tr'), (row, account) => {
    parts(cell(row, 0, 'name'), {b: account.code, span: account.count === '1' ? '' : ` (${digits(account.count)} numbers)`,
      small: [account.sequence, account.series].filter(Boolean).join(' · ')});
    const summarized = account.state === 'summarized';
    const time = (which, millis, user) => (summarized && millis && account.count !== '1' ? `${which}: ` : '') + byWhom(millis, user);
    cell(row, 1, `text ${account.state}`, summarized ? 'settled and summarized' : account.state + (account.reason && `: ${account.reason}`));
    cell(row, 2, 'text', account.key || (summarized ? 'no longer known' : '–'), 'key ');
    cell(row, 3, '', account.date || '–', 'dated ');
    cell(row, 4, 'text', time('first', account.drawnAt, account.drawnBy), 'drawn ');
    cell(row, 5, 'text', time('last', account.endedAt, account.endedBy), summarized ? 'settled ' : `${account.state} `);
  });
}

$('find-form').addEventListener('submit', event => {
  event.preventDefault();
  showAccounts($('matches'), $('matched'), 'No account that you may read has exactly this text or key; the keys of summarized numbers are unknown',
      `api/find?${new URLSearchParams({text: $('find').value})}`);
});

// ---- events ------------------------------------------------------------------------------------

function showEvents() {
  fill($('events'), cluster.events, () => make('li', '', make('time'), make('span'), make('small')), (li, event) => {
    const [time, text, more] = li.children;
    time.dateTime = new Date(event.time).toISOString();
    set(time, moment(event.time));
    set(text, event.text);
    set(more, [event.more && `and ${digits(event.more)} more like it`, event.user && `by ${event.user}`]
        .filter(Boolean).join(', '));
  });
}

keep(1000, lookAtCluster);
keep(2000, lookAtSequences);
keep(2000, lookAtCounters);
