// Uses a property, a method, and an event of <switch-yard>, without a framework.

const yard = document.querySelector('switch-yard');
const seed = document.querySelector('input');
const button = document.querySelector('button');
const output = document.querySelector('output');
const refusal = document.querySelector('[role=alert]');

if (yard && seed && button && output && refusal) {
  seed.addEventListener('input', () => {
    yard.seed = seed.value;
  });

  button.addEventListener('click', () => {
    refusal.textContent = '';
    yard.command({ name: 'killLeader' }).catch((error) => {
      refusal.textContent = error.message;
    });
  });

  yard.addEventListener('state', ({ detail: state }) => {
    if (!state.private) output.textContent = `Leader: ${state.leader ?? 'none'}. Running jobs: ${state.running}. Pending jobs: ${state.pending}.`;
  });
}
