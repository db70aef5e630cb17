/**
 * The entry point of the run page in the browser. It replays the run and displays it.
 */
import { render } from 'preact';
import { COPY_SCRIPT } from '../report/html/copy-button.ts';
import { loadRun } from './model/load-run.ts';
import { indexRun } from './model/run-index.ts';
import { App } from './parts/app.tsx';

const host = document.getElementById('page') ?? document.body;

const copying = document.createElement('script');
copying.textContent = COPY_SCRIPT;
document.head.append(copying);

/** Waits for the first paint, so that the user sees a text while the case runs. */
requestAnimationFrame(() => {
  setTimeout(() => {
    void open(host);
  }, 0);
});

async function open(element: HTMLElement): Promise<void> {
  const loaded = await loadRun(document);
  element.textContent = '';
  if (!loaded.ok) {
    render(<p class="loading">{loaded.problem}</p>, element);
    return;
  }
  const { view, data, system, limitation } = loaded;
  render(
    <App first={{ view, index: indexRun(view), origin: null }} data={data} system={system} limitation={limitation} />,
    element,
  );
}
