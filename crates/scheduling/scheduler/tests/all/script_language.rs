//! Ordinary Rhai in scripts: it works as the Rhai book says, or the error names the alternative.

use switchyard_scheduler::custom::with_script_notes;
use switchyard_scheduler::{Policy, Scheduler, Script};

use crate::harness::{at, gpu_cluster, gpu_nodes, spec, started};

/// Runs one pass on a node with 8 GPUs, for jobs 1 to 3 with 6, 2 and 4 GPUs. Returns the starts, the notes and the error.
fn pass(script: Script) -> (Vec<u64>, Vec<String>, Option<String>) {
    let mut cluster = gpu_cluster(1);
    for (id, gpus) in [(1, 6), (2, 2), (3, 4)] {
        cluster.submit(spec(id, 0, 60, gpu_nodes(1, gpus)), at(0)).unwrap();
    }
    let mut scheduler = Scheduler::new(Policy::named("fcfs").unwrap().with_script(script));
    let (plan, notes) = with_script_notes(|| scheduler.plan(&cluster, at(0)));
    (started(&plan), notes, scheduler.custom_error().map(ToString::to_string))
}

/// A script with this body of `schedule`, unless it has functions of its own.
fn script(code: &str) -> String {
    if code.contains("fn ") { code.to_owned() } else { format!("fn schedule(c) {{ {code} }}") }
}

/// The error of a new script, or else its notes.
fn outcome(code: &str) -> String {
    match Script::compile_strictly(&script(code)).map(pass) {
        Err(error) => format!("refused: {error}"),
        Ok((_, _, Some(error))) => format!("failed: {error}"),
        Ok((_, notes, None)) => notes.join("\n"),
    }
}

/// Each line has some code, `-->`, and the value of that code as text.
fn check_values(cases: &str) {
    let mut wrong = Vec::new();
    for (code, expected) in cases.lines().filter_map(|line| line.trim().split_once(" --> ")) {
        let outcome = outcome(&format!(
            "const W = #{{ a: 2 }}; const K = 3; fn twice(x) {{ x * 2 }} fn scaled(x) {{ x * global::K + K }}
             fn schedule(c) {{ let a = [3, 1, 2]; let m = #{{ x: 1, y: 2 }}; twice(scaled(0)); print({{ {code} }}); }}"
        ));
        if outcome != format!("Your script printed:\n{expected}") {
            wrong.push(format!("{code} gave {outcome}"));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn arrays_work_as_in_the_book() {
    check_values(
        r#"
        [a.remove(-1), a.remove(5), a.remove(-3), a] --> [2, (), (), [3, 1]]
        [a[-1], a.get(-3), a.get(3), a.len, a.is_empty, a == [3, 1, 2], a != [3, 1], [a] == [[3]]] --> [2, 3, (), 3, false, true, true, false]
        a.insert(-1, 9); a.insert(99, 8); a.set(0, 7); a.append([5]); a += [6]; a --> [7, 1, 9, 2, 8, 5, 6]
        [a.extract(1), a.extract(-2, 1), a.extract(0..2), a.extract(1..=5), a.extract(7)] --> [[1, 2], [1], [3, 1], [1, 2], []]
        [a.drain(|x| x < 2), a] --> [[1], [3, 2]]
        [a.retain(|x, i| i > 0), a] --> [[3], [1, 2]]
        [a.drain(0..1), a.retain(1, 1), a] --> [[3], [1], [2]]
        a.splice(1..2, [7, 8]); a.splice(-1, 1, []); a --> [3, 7, 8]
        a.pad(5, 0); a.truncate(4); a.chop(3); a.reverse(); a --> [0, 2, 1]
        [a.split(1), a] --> [[1, 2], [3]]
        [a.index_of(2), a.index_of(3, 1), a.index_of(|x| x < 3), [1] in [[1]], 4 !in a] --> [2, -1, 1, true, true]
        [a.find(|x| x < 3, 2), a.find_map(|x| if x < 3 { x * 10 }), a.some(|x, i| x == i), a.all(|x| x > 1)] --> [2, 10, true, false]
        [a.map(|x, i| x * i), a.map(twice), a.map(Fn("twice")), a.zip([1, 1], |x, y| x - y)] --> [[0, 1, 4], [6, 2, 4], [6, 2, 4], [2, 0]]
        [a.reduce(|s, x| (s ?? 0) + x), a.reduce_rev(|s, x, i| s + x + i, "")] --> [6, "221130"]
        let b = [1, 1, 2, 1]; b.dedup(); a.dedup(|x, y| x > y); [b, a] --> [[1, 2, 1], [3]]
        [["b", "a"].order(), [true, false].order(), a.order_desc(), a.order_by(|x, y| x < y), a] --> [["a", "b"], [false, true], [3, 2, 1], [1, 2, 3], [3, 1, 2]]
        let b = [21, 12, 11, 22]; [b.order(|x, y| x / 10 < y / 10), b.order(|x, y| x / 10 <= y / 10)] --> [[12, 11, 21, 22], [12, 11, 21, 22]]
        let q = c.pending; q.sort_by_key(|j| [j.gpus < 4, j.team, -j.id]); q --> [job 3, job 1, job 2]
        sort(a); let n = #{ pending: [[2]] }; n.pending[m.x - 1].push(a[0]); n --> #{"pending": [[2, 1]]}
        "#,
    );
}

#[test]
fn maps_strings_and_numbers_work_as_in_the_book() {
    check_values(
        r#"
        [m["z"] ?? 0, m.z ?? m.y, m.z == (), m.z?.w, type_of(m.z), "x" in m] --> [0, 2, true, (), "()", true]
        let w = m["z"]; if w == () { 1 } else { w } --> 1
        let w = 0; try { w = m.z; } catch { w = 5; } w --> 5
        let used = #{}; for j in c.pending { used[j.team] = (used[j.team] ?? 0) + j.gpus; } used --> #{"research": 12}
        m.set("z", 3); m += #{ x: 5 }; m.fill_with(#{ x: 0, w: 0 }); [m.remove("y"), m] --> [2, #{"w": 0, "x": 5, "z": 3}]
        [m.filter(|k, v| v > 1), m.map(|k, v| k + v), m + #{ x: 0 } == #{ x: 0, y: 2 }] --> [#{"y": 2}, #{"x": "x1", "y": "y2"}, true]
        let s = "aé_b_c"; [s.len, s.split('_'), s.split("_", 2), s.index_of("b"), s.sub_string(1, 2), s.sub_string(-1)] --> [6, ["aé", "b", "c"], ["aé", "b_c"], 3, "é_", "c"]
        let s = " a b "; s.trim(); s.replace(" ", "-"); s += 1; s.to_upper() + true + 0.5 + [1] --> A-B1true0.5[1]
        [parse_int("12"), "1.5".parse_float(), 1 + "a", max("a", "b"), 'a' in "cat"] --> [12, 1.5, "1a", "b", true]
        let x = 2.5; [x.floor, x.int(), x.fraction, x.is_nan(), round(PI()), 2 ** 3, "a" + "b"] --> [2.0, 2.0, 0.5, false, 3.0, 8, "ab"]
        let s = 0; for (x, i) in range(6, 0, -2) { s += x * i; } switch s { 8 if K == 3 => "eight", 0..9 => "few", _ => "" } --> eight
        "#,
    );
}

#[test]
fn closures_see_variables_and_constants() {
    check_values(
        r#"
        c.start(c.pending[0]); c.pending.filter(|j| c.fits(j)) --> [job 2]
        let n = 10; a.map(|x| a.filter(|y| y < x).map(|y, i| { let z = y * n; z + i + K })) --> [[13, 24], [], [13]]
        let n = 1; let f = |x| { let n = n + x; n }; [f.call(2), a.map(f), n] --> [3, [4, 2, 3], 1]
        let n = 0; for i in 0..2 { let f = |x| x > n; n += a.filter(f).len; } n --> 3
        let n = 4; let o = #{ add: |x| x + n }; o.add(1) --> 5
        let K = 0; `global::K is ${global::K + K}, ${scaled(2)}, ${global::W["b"] ?? global::W.a}` --> global::K is 3, 9, 2
        "#,
    );
}

#[test]
fn mistakes_name_the_alternative() {
    let cases = r#"
        c.pending.sort(|a, b| a.gpus - b.gpus);
        while c.pending.len > 0 { c.pending.shift(); }
        let job = c.pending.shift();
        c.pending[0] = c.pending[1];
        reverse(c.pending);
        for j in c.pending.filter(|j| true).reverse() {}
        let q = c.pending; for j in q.reverse() {}
        let q = c.pending; q.filter(|j| j.gpus < 4); q.len + 1;
        let q = c.pending; q.sort();
        let q = c.pending; q.sort(|j| j.gpus);
        let q = c.pending; q.sort_by_key(|j| 0.0 / 0.0);
        if false { c.strat(c.pending[0]); }
        if false { fits(c.pending[0]); }
        if false { let count = 1; print(cuont); }
        c.pending.for_each(|j| c.start(j));
        print(c.pending.map(|| this.gpus));
        print(c.pending.length);
        print(c.pending[0].gpus());
        print(c.pending.contains(|j| true));
        print(c.pending.filter(|j| j.gpus));
        print([1].max());
        print(c.pending[0].gpu ?? 1);
        print(global::W);
        let f = |x| x; f(1);
        let n = 0; c.pending.map(|j| n += 1);
        let n = 0; let f = || n; n = 1; f.call();
        let n = 0; let f = || n; while f.call() < 1 { n += 1; }
        let m = #{}; if m.vision < 3 {}
        let m = #{}; m["a"] += 1;
        let m = #{}; m[1] = 1;
        let m = #{}; m.insert("a", 1);
        let m = #{}; for x in m {}
        fn priority(job) { 1 } fn nodescore(job, node) { 1 }
        fn priority(job) { 1 } fn Schedule(c) {}
        fn priority(job) { 1 } fn place(job, node) { 1 }
        fn priority(job) { job.size() } fn size(job) { job.gpus }
        fn schedule(c) { let q = []; add(q); } fn add(list) { list.push(1); }
        let calls = 0; fn schedule(c) { calls += 1; }
        const A = []; fn schedule(c) { add(); } fn add() { A.push(1); }
        fn priority(job) { if job.gpus > 4 { job.gpus } 0 }
        print(c.pending[0..2]);
        print(0.5 in 0..2);
        print(1, 2);
        let n = 0; n++;
        throw c.nodes[0];
    "#;
    let cases = cases.trim().lines().map(str::trim);
    insta::assert_snapshot!(cases.map(|code| format!("{code}\n    {}\n", outcome(code))).collect::<String>());
}

#[test]
fn the_examples_have_no_mistakes() {
    for example in Script::EXAMPLES {
        assert_eq!(outcome(example.text), "", "{}", example.name);
    }
}

#[test]
fn a_stored_script_with_a_mistake_runs_as_before_and_gets_a_note() {
    let text = script("c.pending.reverse(); if false { c.strat(1); } c.start(c.pending[0]);");
    let (starts, notes, error) = pass(Script::compile(&text).unwrap());
    assert_eq!((starts, notes.len(), error), (vec![1], 2, None));
}

#[test]
fn output_is_readable_and_bounded() {
    let printed = outcome(r#"print(c.pending[1]); debug("a"); print(`${c}`); print("\x1b[2J")"#);
    let lines: Vec<_> = printed.lines().collect();
    assert!(lines[1].starts_with("job 2 (gpus: 2, nodes: 1, "), "{printed}");
    assert!(lines[3].starts_with("cluster (pending: 3, running: 0, "), "{printed}");
    assert_eq!((lines[2], lines[4]), ("line 1: \"a\"", " [2J"));

    let printed = outcome("for i in 0..300 { print(i); }");
    assert!(printed.contains("\n99\n… (100 more)\n200\n") && printed.ends_with("\n299"), "{printed}");
    let printed = outcome("let q = []; q.pad(5000, c.pending[0]); print(`${q}`);");
    assert!(printed.len() < 500 && printed.ends_with(" more)]"), "{printed}");
}

#[test]
fn captures_and_new_functions_stay_within_the_limits() {
    let big = "let a = []; a.pad(2000, 0);";
    for (code, expected) in [
        ("let a = []; a.pad(1 << 60, 0); 0".to_owned(), "didn't finish"),
        (format!("{big} a.map(|x| if false {{ a }} else {{ 0 }}).len"), "didn't finish"),
        (format!("{big} let f = || if false {{ a }}; for i in 0..50 {{ f.call(); }} 0"), "didn't finish"),
        ("let f = || 0; loop { let g = f; f = || g; }".to_owned(), "at most 8 deep"),
        (r#"let s = "aa"; loop { s.replace("a", s); }"#.to_owned(), "too large"),
    ] {
        let outcome = outcome(&format!("fn priority(job) {{ {code} }}"));
        assert!(outcome.contains(expected), "{code}: {outcome}");
    }
}

#[test]
fn allowing_a_missing_key_costs_no_operations() {
    // 1,469 iterations is the most that fit within the operation limit before scripts were allowed to read missing map keys.
    for (count, fits) in [(1469, true), (1470, false)] {
        let code =
            format!("fn priority(job) {{ let m = #{{ x: 1 }}; for i in 0..{count} {{ m.x ?? 1; }} 0 }}");
        assert_eq!(outcome(&code).is_empty(), fits, "{count}");
    }
}
