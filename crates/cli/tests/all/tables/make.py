# Writes the fixtures in this folder: one table, saved in many ways. Needs pandas, Polars, pyarrow, openpyxl and XlsxWriter.
import os

import pandas as pd
import polars as pl

submit = pd.to_datetime(["2026-03-10 08:00:00", "2026-03-10 08:05:00", "2026-03-11 09:00:30"])
table = pd.DataFrame({
    "job_id": [1, 2, 3],
    "submit_time": submit,
    "run_time": pd.to_timedelta([3600, 93600, 61], unit="s").as_unit("ns"),
    "time_limit": pd.to_timedelta([7200, 172800, 600], unit="s").as_unit("us"),
    "nodes": [1, 2, 1],
    "gpus_per_node": [1, 8, None],
    "user": ['ann "a", b', "bob & <c>", "Jörg"],
})
zoned = table.assign(submit_time=submit.tz_localize("UTC").tz_convert("Europe/Berlin"), hosts=[["a"], ["a", "b"], []])
for codec in ["snappy", "gzip", "brotli", "lz4"]:
    zoned.to_parquet(f"pandas-{codec}.parquet", compression=codec, row_group_size=2 if codec == "lz4" else None)
table.to_parquet("pandas-int96.parquet", use_deprecated_int96_timestamps=True, compression=None)
with pd.ExcelWriter("pandas.xlsx", engine="openpyxl") as book:
    pd.DataFrame({"about": ["made-up jobs"]}).to_excel(book, sheet_name="Notes")
    table.to_excel(book, sheet_name="Jobs")
table.to_json("pandas.json", orient="records", date_format="epoch")
table.to_json("pandas-iso.jsonl", orient="records", lines=True, date_format="iso")
table.to_csv("pandas.csv", index=False)
frame = pl.from_pandas(table)
frame.write_parquet("polars.parquet")
frame.write_json("polars.json")
frame.write_ndjson("polars.jsonl")
frame.write_excel("polars.xlsx")
os.system("zstd -qf pandas.csv; zstd -qf --rm pandas-iso.jsonl; gzip -nf polars.json")
days = pd.DataFrame({"submit": [0, 5], "runtime": pd.to_timedelta([1, 0.5], unit="D"), "limit": pd.to_timedelta([2, 60], unit="D"), "gpus": 1})
days.to_excel("round-days.xlsx", index=False, engine="xlsxwriter")
days.assign(runtime=[600, 7200]).to_excel("whole-days.xlsx", index=False, engine="xlsxwriter")
