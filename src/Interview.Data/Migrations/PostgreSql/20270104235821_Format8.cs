using Interview.Data.Model;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;

#nullable disable

namespace Interview.Data.Migrations.PostgreSql
{
    /// <inheritdoc />
    [DbContext(typeof(PostgreSqlDb))]
    [Migration("20270104235821_Format8")]
    public partial class Format8 : Migration
    {
        /// <inheritdoc />
        protected override void Up(MigrationBuilder migrationBuilder)
        {
            migrationBuilder.AddColumn<string>(
                name: "option_ids",
                table: "own_questions",
                type: "text",
                nullable: true);

            migrationBuilder.AddColumn<string>(
                name: "dismissed_decision",
                table: "live_interviews",
                type: "text",
                nullable: true);

            migrationBuilder.AddColumn<string>(
                name: "source",
                table: "item_events",
                type: "text",
                nullable: true);

            migrationBuilder.AddColumn<string>(
                name: "previous_revised_source",
                table: "contents",
                type: "text",
                nullable: true);

            migrationBuilder.AddColumn<string>(
                name: "revised_source",
                table: "contents",
                type: "text",
                nullable: true);

            migrationBuilder.AddColumn<string>(
                name: "dismissed_decision",
                table: "candidates",
                type: "text",
                nullable: true);

            migrationBuilder.CreateIndex(
                name: "ix_contents_question_id",
                table: "contents",
                column: "question_id");
        }
    }
}
