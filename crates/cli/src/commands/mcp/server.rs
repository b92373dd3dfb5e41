//! Serves [`tools`] over the Model Context Protocol, on standard input and output.

use std::sync::{Mutex, PoisonError};
use std::time::Instant;

use rmcp::model::{
    CallToolRequestParams, CallToolResponse, CallToolResult, Implementation, ListToolsResult,
    PaginatedRequestParams, ServerCapabilities, ServerConfig, Tool, ToolAnnotations,
};
use rmcp::service::RequestContext;
use rmcp::{ErrorData, RoleServer, ServerHandler, ServiceExt};
use switchyard_incident::Ticket;

use super::McpArgs;
use crate::exit::Exit;
use crate::failure::Failure;
use crate::incident::console::Console;
use crate::incident::{self, tools};
use crate::show;

fn instructions() -> String {
    format!(
        "This is a simulated, read-only Slurm cluster with no real hardware behind it. Start with the overview tool. \
         The hosts are {}. A command that times out is also evidence.",
        incident::HOSTS
    )
}

struct Server {
    /// One command runs at a time.
    console: Mutex<Console>,
    report: Option<String>,
    began: Instant,
}

impl ServerHandler for Server {
    fn get_info(&self) -> ServerConfig {
        ServerConfig::new(ServerCapabilities::builder().enable_tools().build())
            .with_server_info(Implementation::new("switchyard", switchyard_engine::VERSION))
            .with_instructions(instructions())
    }

    async fn list_tools(
        &self,
        _: Option<PaginatedRequestParams>,
        _: RequestContext<RoleServer>,
    ) -> Result<ListToolsResult, ErrorData> {
        let hints = || ToolAnnotations::new().read_only(true).open_world(false);
        Ok(ListToolsResult::with_all_items(
            tools::all().map(|tool| Tool::new(tool.name, tool.about, tool.schema).annotate(hints())).into(),
        ))
    }

    async fn call_tool(
        &self,
        request: CallToolRequestParams,
        _: RequestContext<RoleServer>,
    ) -> Result<CallToolResponse, ErrorData> {
        // The protocol reports an unknown tool as a JSON-RPC error. `isError` is for a tool that ran and failed.
        if tools::all().iter().all(|tool| tool.name != request.name) {
            return Err(ErrorData::invalid_params(tools::unknown(&request.name), None));
        }
        let mut console = self.console.lock().unwrap_or_else(PoisonError::into_inner);
        let call = (&*request.name, &request.arguments.unwrap_or_default());
        Ok(match tools::call(&mut console, self.report.as_deref(), call, self.began.elapsed()) {
            (answer, false) => CallToolResult::structured(answer),
            (refusal, true) => CallToolResult::structured_error(refusal),
        }
        .into())
    }
}

pub(crate) fn run(args: &McpArgs) -> Result<Exit, Failure> {
    let catalog = incident::catalog(&args.folder)?;
    let (world, report) = match &args.incident {
        Some(name) => {
            let case = incident::named(&catalog, name, args.seed)?;
            (incident::run_to(case.world(), case.reported_at())?, Some(case.incident.symptom))
        }
        None => {
            let case = catalog.case(Ticket::any(args.seed.unwrap_or(0))).map_err(Failure::Incident)?;
            (incident::run_to(case.healthy_world(), case.fault_at())?, None)
        }
    };
    let server = Server { console: Mutex::new(Console::new(world)), report, began: Instant::now() };
    show::say(
        "Serving a simulated cluster over MCP on standard input and output. This command is meant to be started by an MCP client.",
    );
    let runtime = tokio::runtime::Builder::new_current_thread().enable_time().build()?;
    let served = runtime.block_on(async {
        let service = server.serve(rmcp::transport::stdio()).await.map_err(|error| error.to_string())?;
        service.waiting().await.map_err(|error| error.to_string())
    });
    // A normal shutdown would block on the runtime's read from standard input.
    runtime.shutdown_background();
    served
        .map(|_| Exit::Ok)
        .map_err(|problem| Failure::Incident(format!("no MCP client connected on standard input: {problem}")))
}
