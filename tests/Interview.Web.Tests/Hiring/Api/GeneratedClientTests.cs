using System.Diagnostics;
using System.Reflection;
using System.Runtime.CompilerServices;
using System.Text.Json.Nodes;
using Interview.Data.Hiring.Api;
using Interview.Data.Tests.Shortcuts;
using Interview.Web.Tests.Hiring.Reports;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.Extensions.DependencyInjection;
using NJsonSchema.CodeGeneration.CSharp;
using NSwag;
using NSwag.CodeGeneration.CSharp;

namespace Interview.Web.Tests.Hiring.Api;

/// <summary>Generates clients from the OpenAPI document, and runs the programs in tests/clients with them.</summary>
public sealed class GeneratedClientTests(GeneratedClientTests.ListeningApp app)
    : IClassFixture<GeneratedClientTests.ListeningApp>
{
    private const string Expected = """
        invited 4711
        409 name@example.org
        400 0 email
        finished invited
        2 true
        withdrawn
        """;

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    [Trait("Category", "Slow")]
    public async Task A_client_in_CSharp_compiles_and_runs()
    {
        using var http = app.CreateClient();
        var document = await OpenApiDocument.FromJsonAsync(await Document("openapi-3.0.json"), Cancel);
        var generator = new CSharpClientGenerator(document, new CSharpClientGeneratorSettings
        {
            GenerateOptionalParameters = true,
            CSharpGeneratorSettings = { Namespace = "Generated", JsonLibrary = CSharpJsonLibrary.SystemTextJson },
        });
        http.DefaultRequestHeaders.Authorization = new("Bearer", await Key());

        var program = Compile(generator.GenerateFile(), await File.ReadAllTextAsync(Client("Invite.cs"), Cancel));

        Assert.Equal(Expected, await (Task<string>)program.GetType("Invite")!.GetMethod("Run")!.Invoke(null, [http])!);
    }

    [Fact]
    [Trait("Category", "External")]
    public async Task A_client_in_TypeScript_compiles_and_runs()
    {
        const string Packages = "../../../node_modules";
        Assert.SkipUnless(Directory.Exists(Client("../node_modules")), "tests/run installs its generator with npm.");
        var folder = Directory.CreateDirectory(Client($"obj/{Guid.NewGuid():n}")).FullName;
        try
        {
            await File.WriteAllTextAsync(Path.Combine(folder, "api.json"), await Document("openapi.json"), Cancel);
            File.Copy(Client("invite.ts"), Path.Combine(folder, "invite.ts"));
            var address = app.CreateClient().BaseAddress!.AbsoluteUri;

            await Node(folder, $"{Packages}/openapi-typescript/bin/cli.js api.json -o schema.ts");
            const string Options = "--ignoreConfig --strict --skipLibCheck --module nodenext";
            await Node(folder, $"{Packages}/typescript-7/bin/tsc invite.ts {Options}");
            var said = await Node(folder, "invite.js", ("ADDRESS", address), ("KEY", await Key()));

            Assert.Equal(Expected, said.TrimEnd());
        }
        finally
        {
            Directory.Delete(folder, recursive: true);
        }
    }

    [Fact]
    public async Task Every_operation_has_a_name_and_describes_its_errors()
    {
        var operations = JsonNode.Parse(await Document("openapi.json"))!["paths"]!.AsObject()
            .SelectMany(path => path.Value!.AsObject(), (_, operation) => operation.Value!)
            .Select(node => string.Join(' ', node["responses"]!.AsObject()
                .Select(answer => answer.Key).Order(StringComparer.Ordinal).Prepend($"{node["operationId"]}")));

        Assert.Equal(
            [
                "changeCandidate 204 400 401 403 404 409 429",
                "getAssessment 200 401 404 429",
                "getResult 200 401 403 404 429",
                "inviteCandidates 201 400 401 403 404 409 422 429",
                "listAssessments 200 400 401 429",
                "listCandidates 200 400 401 403 404 429",
                "listInterviews 200 400 401 403 429",
                "listResults 200 400 401 403 404 429",
                "listSets 200 400 401 403 429",
                "withdrawCandidate 204 401 403 404 409 429",
            ],
            operations.Order(StringComparer.Ordinal));
    }

    /// <summary>Java's generators write setId for the setter of id, and for a field with that name.</summary>
    [Fact]
    public async Task A_field_that_clashes_in_Java_is_still_sent_but_not_in_the_document()
    {
        using var http = app.CreateClient();
        http.DefaultRequestHeaders.Authorization = new("Bearer", await Key());

        var assessment = (await new ApiClient(http).Gets("/assessments")).GetProperty("items")[0];

        Assert.Equal(assessment.GetProperty("questionSetId").GetGuid(), assessment.GetProperty("setId").GetGuid());
        Assert.DoesNotContain("\"setId\"", await Document("openapi-3.0.json"), StringComparison.Ordinal);
    }

    private static string Client(string file, [CallerFilePath] string test = "") =>
        Path.GetFullPath(Path.Combine(test, "../../../../clients", file));

    private static Assembly Compile(params string[] sources)
    {
        var framework = Path.GetDirectoryName(typeof(object).Assembly.Location)!;
        var compilation = CSharpCompilation.Create(
            "Client",
            sources.Select(source => CSharpSyntaxTree.ParseText(source, cancellationToken: Cancel)),
            ((string)AppContext.GetData("TRUSTED_PLATFORM_ASSEMBLIES")!).Split(Path.PathSeparator)
                .Where(file => Path.GetDirectoryName(file) == framework)
                .Select(file => MetadataReference.CreateFromFile(file)),
            new CSharpCompilationOptions(OutputKind.DynamicallyLinkedLibrary));
        using var image = new MemoryStream();
        var result = compilation.Emit(image, cancellationToken: Cancel);
        Assert.True(result.Success, string.Join('\n', result.Diagnostics));
        return Assembly.Load(image.ToArray());
    }

    private static async Task<string> Node(
        string folder, string arguments, params (string Name, string Value)[] variables)
    {
        var start = new ProcessStartInfo("node", arguments)
        {
            WorkingDirectory = folder,
            UseShellExecute = false,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        foreach (var (name, value) in variables)
        {
            start.Environment[name] = value;
        }

        using var node = Process.Start(start)!;
        var said =
            await Task.WhenAll(node.StandardOutput.ReadToEndAsync(Cancel), node.StandardError.ReadToEndAsync(Cancel));
        await node.WaitForExitAsync(Cancel);
        Assert.True(node.ExitCode == 0, string.Concat(said));
        return said[0];
    }

    private async Task<string> Document(string name) =>
        (await new ApiClient(app.CreateClient()).Gets($"/{name}")).GetRawText();

    /// <summary>The key of a team with an assessment that one candidate has finished.</summary>
    private async Task<string> Key()
    {
        var team = await HiringTeam.Create(app);
        await team.AddAttempt(await team.Assesses("replication/overlap"), "Ann", "0");
        return (await app.Services.GetRequiredService<ApiKeys>().Create(
            team.Owner, team.Id, "Client", ApiScopes.ManageCandidates | ApiScopes.ReadResults, Cancel)).Succeeded();
    }

    /// <summary>The app on a loopback port, so that Node.js can reach it.</summary>
    public sealed class ListeningApp : TeamApp
    {
        public ListeningApp()
        {
            UseKestrel(0);
            StartServer(); // only then do clients get its address
        }

        /// <summary>Creates an account without signing in, which would need HTTPS.</summary>
        internal override async Task<(HttpClient Browser, Guid User)> Register() =>
            (CreateClient(), (await NewAccount()).Id);
    }
}
