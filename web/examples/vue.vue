<!-- Uses a property, a method, and an event of <switch-yard> in Vue 3. The compiler needs `isCustomElement: (tag) => tag === 'switch-yard'`. -->

<script setup lang="ts">
import { ref } from 'vue';
import '../embed.js';
import type { Events, State, SwitchYardElement } from '../embed.js';

const yard = ref<SwitchYardElement>();
const seed = ref(5);
const state = ref<State>();
const refusal = ref('');

function follow({ detail }: Events['state']) {
  if (!detail.private) state.value = detail;
}

function killLeader() {
  refusal.value = '';
  yard.value?.command({ name: 'killLeader' }).catch((error) => (refusal.value = error.message));
}
</script>

<template>
  <div>
    <switch-yard ref="yard" src="/switchyard/index.html" :seed="seed" @state="follow" />
    <label>Seed <input v-model="seed" type="number" min="0"></label>
    <button type="button" @click="killLeader">Kill the leader</button>
    <output aria-live="off">{{ state ? `Leader: ${state.leader ?? 'none'}. Running jobs: ${state.running}. Pending jobs: ${state.pending}.` : 'Not started' }}</output>
    <p role="alert">{{ refusal }}</p>
  </div>
</template>
