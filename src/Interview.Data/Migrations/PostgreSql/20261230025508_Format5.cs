using System;
using Microsoft.EntityFrameworkCore.Migrations;

#nullable disable

namespace Interview.Data.Migrations.PostgreSql
{
    /// <inheritdoc />
    public partial class Format5 : Migration
    {
        /// <inheritdoc />
        protected override void Up(MigrationBuilder migrationBuilder)
        {
            migrationBuilder.AddColumn<int>(
                name: "paused_seconds",
                table: "sessions",
                type: "integer",
                nullable: false,
                defaultValue: 0);

            migrationBuilder.AddColumn<int>(
                name: "reopened_minutes",
                table: "candidates",
                type: "integer",
                nullable: true);

            migrationBuilder.CreateTable(
                name: "heartbeats",
                columns: table => new
                {
                    id = table.Column<Guid>(type: "uuid", nullable: false),
                    at = table.Column<DateTimeOffset>(type: "timestamp with time zone", nullable: false)
                },
                constraints: table =>
                {
                    table.PrimaryKey("pk_heartbeats", x => x.id);
                });

            migrationBuilder.CreateIndex(
                name: "ix_candidates_published_status_assessment_id",
                table: "candidates",
                columns: new[] { "published_status", "assessment_id" });
        }

        /// <inheritdoc />
        protected override void Down(MigrationBuilder migrationBuilder)
        {
            migrationBuilder.DropTable(
                name: "heartbeats");

            migrationBuilder.DropIndex(
                name: "ix_candidates_published_status_assessment_id",
                table: "candidates");

            migrationBuilder.DropColumn(
                name: "paused_seconds",
                table: "sessions");

            migrationBuilder.DropColumn(
                name: "reopened_minutes",
                table: "candidates");
        }
    }
}
